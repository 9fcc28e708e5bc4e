// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options that all programs share: addresses, paths, logging, compression and keys.
    static let common = """
        host str basic !no_mon_update @common #network
         Short name of the machine that runs this process, as $host expands; empty uses the system's host name
        fsid uuid basic !no_mon_update !startup @common #service
         UUID that identifies the cluster; processes with different values refuse to work together
        public_addr addr basic !startup @mon @mds @osd @mgr
         IP address, with optional port, at which clients and monitors reach this daemon
        ms_shutdown_timeout millisecs advanced +squid !runtime <1 =120000
         Longest time that a connection being shut down may take to send its queued messages
        public_addrv addrvec basic !startup @mon @mds @osd @mgr
         Client-facing addresses of this daemon, one per protocol, such as [v2:IP:3300,v1:IP:6789]
        public_bind_addr addr advanced !startup @mon
         Local address to listen on when it differs from the advertised public_addr, as with NAT
        cluster_addr addr basic !startup @osd #network
         IP address on which an OSD exchanges replication and recovery traffic with other OSDs
        public_network str advanced !startup @mon @mds @osd @mgr #network
         CIDR subnets from which a daemon picks its client-facing address if public_addr is not set
        public_network_interface str advanced !startup @mon @mds @osd @mgr #network &public_network
         Restricts the search for an address in public_network to these network interfaces
        cluster_network str advanced !startup @osd #network
         CIDR subnets for traffic between OSDs; empty sends that traffic over the public network
        cluster_network_interface str advanced !startup @mon @mds @osd @mgr #network &cluster_network
         Restricts the search for an address in cluster_network to these network interfaces
        monmap str advanced !no_mon_update !create @mon
         File with an encoded monmap, read to find the monitors or to create one with --mkfs
        mon_host str basic !no_mon_update !startup @common
         Addresses or host names of the monitors to contact at startup, before a monmap is known
        mon_host_override str advanced !no_mon_update !startup @common
         Monitors to contact first at startup, taking precedence over every other way to find them
        mon_dns_srv_name str advanced !startup @common #network &mon_host =ceph-mon
         Service whose DNS SRV records list the monitors, looked up when none are configured
        container_image str basic !startup =docker.io/ceph/daemon-base:latest-pacific-devel
         Image from which cephadm deploys this daemon
        +quincy =docker.io/ceph/daemon-base:latest-master-devel
        no_config_file bool advanced !no_mon_update !startup @common #config
         Start without searching for a ceph.conf, and without a warning that none was found
        lockdep bool dev !no_mon_update !startup @common
        lockdep_force_backtrace bool dev !startup @common &lockdep
        run_dir str advanced !startup @common &admin_socket =/var/run/ceph
         Directory for runtime files such as admin sockets
        tmp_dir str advanced +squid !runtime @common &admin_socket =/tmp
         Directory in which daemons create temporary files
        tmp_file_template str advanced +squid !runtime @osd @mds @mon ~$tmp_dir/$cluster-$name.XXXXXX
         mkstemp pattern for the temporary files to which admin socket commands can write output
        admin_socket str advanced !startup @common ~$run_dir/$cluster-$name.asok
         Unix socket on which the process serves 'ceph daemon' commands; empty creates none
        admin_socket_mode str advanced !startup @common &admin_socket
         Octal permissions for the admin socket, such as 0660; empty leaves them to the umask
        daemonize bool advanced !no_mon_update !startup @mon @mgr @osd @mds #service &pid_file &chdir ~true
         Detach from the terminal and run in the background after startup
        setuser str advanced !startup @mon @mgr @osd @mds #service &setgroup
         User, by name or number, that a daemon started as root runs as
        setgroup str advanced !startup @mon @mgr @osd @mds #service &setuser
         Group, by name or number, that a daemon started as root runs as
        setuser_match_path str advanced !startup @mon @mgr @osd @mds #service &setuser &setgroup
         Apply setuser and setgroup only if that user and group own this path
        pid_file str advanced !startup @mon @mgr @osd @mds #service
         File in which a daemon records its process ID while it runs
        chdir str advanced !no_mon_update !startup @mon @mgr @osd @mds #service &daemonize
         Working directory that a daemon changes to at startup
        fatal_signal_handlers bool advanced !startup @mon @mgr @osd @mds #service =true
         Catch signals such as SIGSEGV and SIGABRT to log a backtrace before the process dies
        breakpad bool advanced +umbrella !startup
         Write a minidump with Breakpad after a crash
        crash_dir str advanced !startup =/var/lib/ceph/crash
         Directory in which a crashing daemon leaves a report for ceph-crash to upload
        restapi_log_level str advanced
         Obsolete: the log level of the removed ceph-rest-api program
        restapi_base_url str advanced
         Obsolete: the URL prefix of the removed ceph-rest-api program
        erasure_code_dir str advanced !startup @mon @osd =/usr/lib/x86_64-linux-gnu/ceph/erasure-code
         Directory that holds the shared libraries of the erasure code plugins
        log_file str basic &log_to_file &log_to_stderr &err_to_stderr &log_to_syslog &err_to_syslog \
        ~/var/log/ceph/$cluster-$name.log
         File that receives this process's own log, if log_to_file is true
        log_max_new int advanced &log_max_recent =1000
         Number of log entries that may await the log writer before logging threads block
        log_max_recent int advanced <1 ~10000 =500
         Number of log entries kept in memory, to be dumped after a crash or by 'log dump'
        log_to_file bool basic &log_file =true
         Write this process's log to log_file
        log_to_stderr bool basic ~false =true
         Write this process's whole log to standard error
        err_to_stderr bool basic ~true
         Write errors to standard error even if log_to_stderr is false
        log_stderr_prefix str advanced &mon_cluster_log_to_stderr
         Text put at the start of each log line on standard error, to tell it from other output
        log_to_syslog bool basic
         Write this process's whole log to syslog
        err_to_syslog bool basic
         Write errors to syslog even if log_to_syslog is false
        log_flush_on_exit bool advanced
         Write out queued log entries when the process exits
        log_stop_at_utilization float basic &log_file <0 >1 =0.97
         Meant as the disk usage (0 to 1) at which logging stops; Ceph 18 and later do not read it
        log_to_graylog bool basic &err_to_graylog &log_graylog_host &log_graylog_port
         Send this process's whole log to Graylog as GELF over UDP
        err_to_graylog bool basic &log_to_graylog &log_graylog_host &log_graylog_port
         Send errors to Graylog even if log_to_graylog is false
        log_graylog_host str basic &log_to_graylog &err_to_graylog &log_graylog_port =127.0.0.1
         Graylog server for log_to_graylog and err_to_graylog
        log_graylog_port int basic &log_graylog_host =12201
         UDP port of the GELF input on log_graylog_host
        log_to_journald bool basic +quincy &err_to_journald
         Write this process's whole log to the systemd journal
        err_to_journald bool basic +quincy &log_to_journald
         Write errors to the systemd journal even if log_to_journald is false
        log_coarse_timestamps bool advanced @common #performance #service =true
         Stamp log entries from a cheaper clock with about millisecond resolution
        clog_to_monitors str advanced !runtime =default=true
         Whether a daemon submits its cluster log entries to the monitors, as CHANNEL=BOOL pairs
        +quincy @mgr @osd @mds
        clog_to_syslog str advanced !runtime =false
         Whether a daemon copies its own cluster log entries to syslog, for all channels or per channel
        +quincy @mon @mgr @osd @mds
        clog_to_syslog_level str advanced !runtime &clog_to_syslog =info
         Lowest severity that clog_to_syslog copies, for all channels or per channel
        +quincy @mon @mgr @osd @mds
        clog_to_syslog_facility str advanced !runtime &clog_to_syslog =default=daemon audit=local0
         Syslog facility under which clog_to_syslog writes, as CHANNEL=FACILITY pairs
        +quincy @mon @mgr @osd @mds
        clog_to_graylog str advanced !runtime =false
         Whether a daemon copies its own cluster log entries to Graylog, for all channels or per channel
        +quincy @mon @mgr @osd @mds
        clog_to_graylog_host str advanced !runtime &clog_to_graylog =127.0.0.1
         Graylog server for clog_to_graylog, for all channels or per channel
        +quincy @mon @mgr @osd @mds
        clog_to_graylog_port str advanced !runtime &clog_to_graylog =12201
         UDP port on clog_to_graylog_host, for all channels or per channel
        +quincy @mon @mgr @osd @mds
        mon_cluster_log_to_stderr bool advanced !runtime @mon &log_stderr_prefix
         Print committed cluster log entries on the monitor's standard error
        mon_cluster_log_to_syslog str advanced !runtime @mon =default=false
         Whether monitors copy committed cluster log entries to syslog, as CHANNEL=BOOL pairs
        mon_cluster_log_to_syslog_level str advanced -quincy.8 !runtime @mon &mon_cluster_log_to_syslog =info
         Lowest severity of the cluster log entries that monitors copy to syslog
        mon_cluster_log_to_syslog_facility str advanced !runtime @mon &mon_cluster_log_to_syslog =daemon
         Syslog facility under which monitors write the cluster log, for all channels or per channel
        mon_cluster_log_to_file bool advanced !runtime @mon &mon_cluster_log_file =true
         Append committed cluster log entries to the files named by mon_cluster_log_file
        mon_cluster_log_file str advanced !runtime @mon &mon_cluster_log_to_file \
        =default=/var/log/ceph/$cluster.$channel.log cluster=/var/log/ceph/$cluster.log
         Files in which each monitor keeps the cluster log, as CHANNEL=PATH pairs
        mon_cluster_log_level str advanced +quincy.8 !runtime @mon &mon_cluster_log_file =debug
         Lowest severity of the cluster log entries that monitors write to files and other outputs
        mon_cluster_log_file_level str advanced -quincy.8 !runtime @mon &mon_cluster_log_file =debug
         Lowest severity of the cluster log entries that monitors write to mon_cluster_log_file
        mon_cluster_log_to_graylog str advanced !runtime @mon =false
         Whether monitors copy committed cluster log entries to Graylog, for all channels or per channel
        mon_cluster_log_to_graylog_host str advanced !runtime @mon &mon_cluster_log_to_graylog =127.0.0.1
         Graylog server for mon_cluster_log_to_graylog, for all channels or per channel
        mon_cluster_log_to_graylog_port str advanced !runtime @mon &mon_cluster_log_to_graylog =12201
         UDP port on mon_cluster_log_to_graylog_host, for all channels or per channel
        mon_cluster_log_to_journald str advanced +quincy !runtime @mon =false
         Whether monitors copy committed cluster log entries to the systemd journal
        mon_log_max uint advanced +quincy @mon =10000
         Number of cluster log entries per channel that stay in the monitor's store for 'ceph log last'
        enable_experimental_unrecoverable_data_corrupting_features str advanced !runtime
         Names of experimental features to unlock, or * for all; they can destroy data
        plugin_dir str advanced !startup @mon @osd =/usr/lib/x86_64-linux-gnu/ceph
         Directory from whose subdirectories compressor, crypto and similar plugins are loaded
        compressor_zlib_isal bool advanced
         Compress zlib data with Intel's faster ISA-L implementation if the CPU supports it
        compressor_zlib_level int advanced =5
         Effort of the zlib compressor, from 1 (fastest) to 9 (smallest output)
        compressor_zlib_winsize int advanced <-15 >32 =-15
         windowBits for zlib: log2 of the window size, negative for raw deflate without a header
        compressor_zstd_level int advanced =1
         Effort of the zstd compressor; higher values trade CPU time for smaller output
        qat_compressor_enabled bool advanced
         Offload compression to Intel QuickAssist (QAT) hardware where it is present
        qat_compressor_session_max_number uint advanced +reef =256
         Size limit of the pool of QAT sessions that the compressor keeps for reuse
        qat_compressor_busy_polling bool advanced +squid
         Spin while waiting for QAT results, which lowers latency and costs CPU time
        uadk_compressor_enabled bool advanced +tentacle
         Offload zlib compression to an accelerator through UADK where one is present
        uadk_wd_sync_ctx_num int advanced +tentacle <2 >1024 =2
         Number of synchronous hardware contexts that the UADK compressor requests
        plugin_crypto_accelerator str advanced =crypto_isal
         Plugin that performs AES for RGW's server-side encryption, such as crypto_isal or crypto_qat
        openssl_conf str advanced +umbrella !startup
         OpenSSL configuration file to load, for example to choose a provider
        openssl_engine_opts str advanced -umbrella !startup
         OpenSSL engines to load, with their settings as KEY=VALUE pairs, for hardware crypto
        mempool_debug bool dev !no_mon_update
        thp bool dev !startup
        key str advanced !no_mon_update !startup &keyfile &keyring
         The base64 cephx secret to authenticate with, given directly instead of in a keyring
        keyfile str advanced !no_mon_update !startup &key
         File that holds only the base64 cephx secret to authenticate with
        keyring str advanced !no_mon_update !startup &key &keyfile \
        =/etc/ceph/$cluster.$name.keyring,/etc/ceph/$cluster.keyring,/etc/ceph/keyring,/etc/ceph/keyring.bin,
         Keyring files to search for this entity's cephx key; the first that exists is used
        +quincy \
        =/etc/ceph/$cluster.$name.keyring,/etc/ceph/$cluster.keyring,/etc/ceph/keyring,/etc/ceph/keyring.bin
        heartbeat_interval int advanced !startup =5
         Seconds between a process's checks that its own worker threads are making progress
        heartbeat_file str advanced !startup &heartbeat_interval
         File touched after each successful check of the worker threads, for an external watchdog
        heartbeat_inject_failure int dev
        perf bool advanced =true
         Maintain the performance counters that 'perf dump' prints
        """
}
