# Backs up a Rook cluster's monitors every hour with `monctl backup`. Deploy it in the cluster's namespace:
#   kubectl -n rook-ceph apply -f deploy/container/backup.yaml
#   kubectl -n rook-ceph create job first-backup --from cronjob/ceph-backup
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ceph-backup}
spec:
  accessModes: [ReadWriteOnce]
  # Do not use a storage class backed by this Ceph cluster: the backup must be readable during an outage.
  # storageClassName: local
  resources: {requests: {storage: 20Gi}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: ceph-backup}
spec:
  schedule: "17 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A run that hangs would block all later ones.
      activeDeadlineSeconds: 3000
      template:
        spec:
          restartPolicy: Never
          # ceph-mon keeps a session for every address that has copied its store, and each pod would have a new one.
          hostNetwork: true
          dnsPolicy: ClusterFirstWithHostNet
          securityContext: {runAsUser: 64045, runAsGroup: 64045, runAsNonRoot: true, fsGroup: 64045}
          containers:
            - name: backup
              image: swift-ceph-mon
              # The default for an image without a tag is Always, which ignores an image that was loaded onto the node.
              imagePullPolicy: IfNotPresent
              command: [monctl, --mon-host, $(MON_HOST), --keyring, /keyring/keyring, backup, --to, /backup/monitors.backup]
              env:
                - {name: MON_HOST, valueFrom: {secretKeyRef: {name: rook-ceph-config, key: mon_host}}}
              volumeMounts:
                - {name: backup, mountPath: /backup}
                - {name: keyring, mountPath: /keyring, readOnly: true}
          volumes:
            - {name: backup, persistentVolumeClaim: {claimName: ceph-backup}}
            - {name: keyring, secret: {secretName: rook-ceph-mons-keyring, defaultMode: 0440}}
