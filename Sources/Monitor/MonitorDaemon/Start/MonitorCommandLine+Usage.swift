import CephEncoding

extension MonitorCommandLine {
    package static let usage = """
        usage: swift-ceph-mon -i ID [options]

        Runs a Ceph monitor. Replaces ceph-mon and accepts its options.

        before replacing a ceph-mon:
          --check                  report whether this monitor could start, and whether ceph-mon could take
                                   over again; changes nothing, and works while the monitor runs

        creating a monitor:
          --mkfs                   create the monitor's store and exit
          --fsid UUID              the cluster's fsid
          --release NAME           the Ceph release that a new cluster starts at, also for --generate-keyring.
                                   Default: the release of the installed daemons, or else \(CephRelease.ofNewClusters)
          --mon-keyvaluedb ENGINE  leveldb or rocksdb (default: leveldb, unless Ceph 17 or later is installed)
          --monmap FILE            the initial monmap (default: built from mon_host)
          --keyring FILE           keyring with the mon. key; with --mkfs, also the cluster's initial keys
          --osdmap FILE            the initial osdmap
          --generate-keyring FILE  write new mon. and client.admin keys to FILE and exit

        running:
          -i ID, --id ID           the monitor's id: a for mon.a
          -n mon.ID, --name mon.ID the monitor's name, instead of --id
          -c FILE, --conf FILE     configuration file (default: CEPH_CONF, or /etc/ceph/CLUSTER.conf)
          --cluster NAME           the CLUSTER in default paths (default: ceph)
          --mon-data PATH          data directory (default: /var/lib/ceph/mon/CLUSTER-ID)
          --public-addr ADDR       address to advertise, if the monitor is not in the monmap yet
          --public-bind-addr ADDR  address to listen on, if it differs from the advertised address
          --use-mon-keyring        read the mon. key from the data directory, not from the auth database
          --set-crush-location TYPE=NAME
                                   the monitor's site in a stretch cluster
          --setuser USER, --setgroup GROUP
                                   run as this user and group, and create files owned by them
          --setuser-match-path PATH
                                   switch user and group only if they own PATH
          -f, --foreground         run in the foreground
          -d                       run in the foreground and log only to stderr
          --log-json               write the log as JSON
          --metrics-addr HOST:PORT serve /metrics, /healthz, /readyz and a status page on this address
                                   (also the option mon_metrics_addr)
          --status-page            serve the status page to other hosts too, not only to this host

        store maintenance:
          --compact                compact the store at startup
          --found-with-all         found a cluster only if all initial members are present and empty
          --force-sync --yes-i-really-mean-it
                                   discard the store and sync it from another monitor
          --extract-monmap FILE    write the store's monmap to FILE and exit
          --inject-monmap FILE     replace the store's monmap with FILE and exit
          --list-backups DIR       list the backups in a mon_backup_path and exit
          --restore-backup DIR [--backup-version ID] --yes-i-really-mean-it
                                   replace the store with the newest or the given backup and exit

        configuration:
          --show-config            print all options and exit
          --show-config-value NAME print the value of one option and exit

        --OPTION=VALUE sets any Ceph option, and --default-OPTION=VALUE changes its default.
        Further arguments are read from CEPH_ARGS.

        """
}
