# Archives a Rook cluster's monitor history with `monctl follow`. Deploy it in the cluster's namespace:
#   kubectl -n rook-ceph apply -f deploy/container/archive.yaml
#   kubectl -n rook-ceph exec deploy/ceph-archive -- monstore-tool /archive/cluster ask --at 2h osd tree
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ceph-archive}
spec:
  accessModes: [ReadWriteOnce]
  # Do not use a storage class backed by this Ceph cluster: the archive must be readable during an outage.
  # storageClassName: local
  resources: {requests: {storage: 20Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ceph-archive}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: ceph-archive}}
  template:
    metadata: {labels: {app: ceph-archive}}
    spec:
      securityContext: {runAsUser: 64045, runAsGroup: 64045, runAsNonRoot: true, fsGroup: 64045}
      containers:
        - name: follow
          image: swift-ceph-mon
          # The default for an image without a tag is Always, which ignores an image that was loaded onto the node.
          imagePullPolicy: IfNotPresent
          # monctl learns about new monitors from the monmap, so the initial addresses are sufficient.
          command: [monctl, --mon-host, $(MON_HOST), --keyring, /keyring/keyring, follow, /archive/cluster, --listen, "0.0.0.0:9289"]
          # The pod is not ready while no monitor admits it, or the archive cannot be written.
          readinessProbe: {httpGet: {path: /readyz, port: 9289}, periodSeconds: 30}
          livenessProbe: {httpGet: {path: /healthz, port: 9289}, periodSeconds: 30, failureThreshold: 10}
          env:
            - {name: MON_HOST, valueFrom: {secretKeyRef: {name: rook-ceph-config, key: mon_host}}}
          volumeMounts:
            - {name: archive, mountPath: /archive}
            - {name: keyring, mountPath: /keyring, readOnly: true}
      volumes:
        - {name: archive, persistentVolumeClaim: {claimName: ceph-archive}}
        - {name: keyring, secret: {secretName: rook-ceph-mons-keyring, defaultMode: 0440}}
