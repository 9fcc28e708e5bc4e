# Alerts for monitors with mon_metrics_addr or --metrics-addr. The rules expect the job name ceph-mon in prometheus.yml:
#
#   scrape_configs:
#     - job_name: ceph-mon
#       scrape_interval: 10s
#       static_configs: [{targets: ['10.0.0.1:9293', '10.0.0.2:9293', '10.0.0.3:9293']}]
#   rule_files: [/etc/prometheus/swift-ceph-mon.yaml]
#
# Use the port of that address. The container image defaults to 9293.
groups:
  - name: ceph-mon
    rules:
      - alert: CephMonNoQuorum
        expr: absent(ceph_mon_state{job="ceph-mon", state=~"leader|peon"} == 1)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The Ceph monitors have no quorum
          description: >-
            Cluster maps cannot be updated. Connected clients keep working only while no map needs to change. Each
            monitor's log and status page list the missing monitors.
      - alert: CephMonDown
        expr: up{job="ceph-mon"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The monitor at {{ $labels.instance }} is down
          description: The cluster needs a majority of its monitors. Check this monitor's log before another one fails.
      - alert: CephMonOutOfQuorum
        expr: sum by (instance) (ceph_mon_state{job="ceph-mon", state=~"leader|peon"}) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The monitor at {{ $labels.instance }} is running but out of quorum
          description: The monitor cannot reach its peers or is synchronizing its store. Its log gives the reason.
      - alert: CephMonElections
        expr: max(increase(ceph_mon_mon_election_epoch{job="ceph-mon"}[15m])) > 10
        labels: {severity: warning}
        annotations:
          summary: The monitors are holding repeated elections
          description: The usual causes are packet loss and CPU starvation on a monitor host.
      - alert: CephMonSlowCommits
        expr: >-
          sum by (instance) (rate(ceph_mon_paxos_commit_latency_seconds_sum{job="ceph-mon"}[5m]))
          / sum by (instance) (rate(ceph_mon_paxos_commit_latency_seconds_count{job="ceph-mon"}[5m])) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The monitor at {{ $labels.instance }} takes {{ $value | humanizeDuration }} per commit
          description: The disk of this monitor, or of another quorum member, is slow or overloaded.
      - alert: CephMonDiskFull
        expr: ceph_mon_disk_available_bytes{job="ceph-mon"} / ceph_mon_disk_bytes{job="ceph-mon"} < 0.15
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of the monitor at {{ $labels.instance }} has {{ $value | humanizePercentage }} free
          description: The monitor exits when the disk is full. Check the size of its store and of other files on that disk, such as logs.
      # A healthy cluster keeps 500 to 750 osdmaps. Raise the limit if you have raised mon_min_osdmap_epochs.
      - alert: CephMonOSDMapsNotTrimmed
        expr: max(ceph_mon_untrimmed_osdmaps{job="ceph-mon"}) > 5000
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The monitors keep {{ $value }} osdmaps, and their stores are growing
          description: Monitors trim osdmaps only while all PGs are clean. Run monstore-tool DIR summary on a monitor's host, which shows what may hold them.
      - alert: CephMonHealthError
        expr: max by (code) (ceph_mon_health_check{job="ceph-mon", severity="error", code!="MON_SCRUB_MISMATCH"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The monitors report {{ $labels.code }}
          description: A store may be corrupt, unreadable or growing without limit. Run ceph health detail, which gives the cause and the fix.
      - alert: CephMonHealthWarning
        expr: max by (code) (ceph_mon_health_check{job="ceph-mon", severity="warning", code!~"MON_DOWN|MON_STORE_REPAIRED"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The monitors report {{ $labels.code }}
          description: Run ceph health detail.
      - alert: CephMonStoreRepaired
        expr: ceph_mon_corrupt_stores{job="ceph-mon"} > 0
        labels: {severity: warning}
        annotations:
          summary: The monitor at {{ $labels.instance }} has replaced a corrupt store
          description: Check its disk, then remove the store.db.corrupt-N directory from its data directory.
      - alert: CephMonScrubMismatch
        expr: max(ceph_mon_scrub_mismatches{job="ceph-mon"}) > 0
        labels: {severity: critical}
        annotations:
          summary: A scrub found that the monitors' stores differ
          description: If a majority agrees, the other monitors repair themselves. Otherwise see ceph health detail.
  # For `monctl follow --listen`, add a job with the name ceph-follow. For backups, see docs/operating/backup.md.
  - name: ceph-mon-backups
    rules:
      - alert: CephBackupTooOld
        expr: >-
          time() - (last_over_time(ceph_backup_last_success_timestamp_seconds[30d])
          or ceph_backup_first_attempt_timestamp_seconds
          or kube_cronjob_status_last_successful_time{cronjob="ceph-backup"}
          or kube_cronjob_created{cronjob="ceph-backup"}) > 3 * 3600
        labels: {severity: warning}
        annotations:
          summary: No backup of the Ceph monitors has succeeded for {{ $value | humanizeDuration }}
          description: Read the log of ceph-backup.service, or of the last job of the CronJob ceph-backup.
      - alert: CephFollowerDown
        expr: up{job="ceph-follow"} == 0 or ceph_follow_monitor_answers == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The follower at {{ $labels.instance }} is down or reaches no monitor
          description: The archive records nothing, and the monitors keep only their last few hundred commits. Read the follower's log.
