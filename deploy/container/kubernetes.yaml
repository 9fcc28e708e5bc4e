# Three monitors in Kubernetes. A monitor's address is stored in the monmap and must not change, but pod addresses do. Each
# monitor therefore advertises the fixed address of its own service, and binds its pod's address. Choose three free
# addresses in your service network. Load the image onto the nodes, or change `image` to its name in your registry.
#   keys=$(mktemp -d)
#   swift-ceph-mon --generate-keyring $keys/keyring --release tentacle
#   kubectl create secret generic ceph-keyring --from-file $keys/keyring && rm -r $keys
#   kubectl create configmap ceph --from-literal FSID=$(uuidgen) \
#       --from-literal MON_HOST=mon-0=10.96.17.10,mon-1=10.96.17.11,mon-2=10.96.17.12
#   kubectl apply -f deploy/container/kubernetes.yaml
apiVersion: v1
kind: Service
metadata: {name: mon-0}
spec:
  clusterIP: 10.96.17.10
  # Monitors must reach each other before they become ready.
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: mon-0}
  ports: [{name: msgr2, port: 3300}, {name: msgr1, port: 6789}]
---
apiVersion: v1
kind: Service
metadata: {name: mon-1}
spec:
  clusterIP: 10.96.17.11
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: mon-1}
  ports: [{name: msgr2, port: 3300}, {name: msgr1, port: 6789}]
---
apiVersion: v1
kind: Service
metadata: {name: mon-2}
spec:
  clusterIP: 10.96.17.12
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: mon-2}
  ports: [{name: msgr2, port: 3300}, {name: msgr1, port: 6789}]
---
apiVersion: v1
kind: Service
metadata: {name: mon}
spec:
  clusterIP: None
  selector: {app: mon}
  ports: [{name: metrics, port: 9293}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mon}
spec:
  serviceName: mon
  replicas: 3
  # Start all pods at once: a new cluster needs all three, and no pod becomes ready without a quorum.
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: mon}}
  template:
    metadata: {labels: {app: mon}}
    spec:
      securityContext: {runAsUser: 64045, runAsGroup: 64045, runAsNonRoot: true, fsGroup: 64045}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {matchLabels: {app: mon}}
      containers:
        - name: mon
          image: swift-ceph-mon
          # The default for an image without a tag is Always, which ignores an image that was loaded onto the node.
          imagePullPolicy: IfNotPresent
          envFrom: [{configMapRef: {name: ceph}}]
          env:
            - {name: MON_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: BIND_ADDR, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: METRICS, value: "0.0.0.0:9293"}
            - {name: KEYRING, value: /etc/ceph-keyring/keyring}
          ports: [{containerPort: 3300}, {containerPort: 6789}, {containerPort: 9293}]
          livenessProbe: {httpGet: {path: /healthz, port: 9293}, initialDelaySeconds: 30}
          readinessProbe: {httpGet: {path: /readyz, port: 9293}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/ceph}
            - {name: keyring, mountPath: /etc/ceph-keyring, readOnly: true}
      volumes:
        - {name: keyring, secret: {secretName: ceph-keyring, defaultMode: 0440}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
