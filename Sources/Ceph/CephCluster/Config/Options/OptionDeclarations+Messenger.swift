// ConfigOptionTable+Parsing.swift documents the format of these declarations.
extension OptionDeclarations {
    /// Options of the messenger, Ceph's network layer.
    static let messenger = """
        ms_type str advanced !startup =async+posix
         Network stack of the messenger: async+posix, async+rdma or async+dpdk
        ms_public_type str advanced !startup &ms_type
         Overrides ms_type on the public network
        ms_cluster_type str advanced !startup &ms_type
         Overrides ms_type on the cluster network
        ms_mon_cluster_mode str basic !startup &ms_mon_service_mode &ms_mon_client_mode &ms_service_mode \
        &ms_cluster_mode &ms_client_mode =secure crc
         msgr2 modes for links between monitors, preferred first: secure encrypts, crc only checksums
        ms_mon_service_mode str basic !startup &ms_service_mode &ms_mon_cluster_mode &ms_mon_client_mode \
        &ms_cluster_mode &ms_client_mode =secure crc
         msgr2 modes (secure, crc) that a monitor accepts from clients and daemons, preferred first
        ms_mon_client_mode str basic !startup &ms_mon_service_mode &ms_mon_cluster_mode &ms_service_mode \
        &ms_cluster_mode &ms_client_mode =secure crc
         msgr2 modes (secure, crc) that a client or daemon offers to monitors, preferred first
        ms_cluster_mode str basic !startup &ms_service_mode &ms_client_mode =crc secure
         msgr2 modes (secure, crc) for links between daemons other than monitors, preferred first
        ms_service_mode str basic !startup &ms_cluster_mode &ms_client_mode =crc secure
         msgr2 modes (secure, crc) that daemons other than monitors accept from clients, preferred first
        ms_client_mode str basic !startup &ms_cluster_mode &ms_service_mode =crc secure
         msgr2 modes (secure, crc) that a client offers to daemons other than monitors, preferred first
        ms_osd_compress_mode str advanced +quincy !runtime @osd &ms_compress_secure |none |force =none
         Whether msgr2 traffic between OSDs is compressed (force) or not (none)
        ms_osd_compress_min_size uint advanced +quincy !runtime @osd &ms_osd_compress_mode =1024
         Messages between OSDs smaller than this many bytes are sent uncompressed
        ms_osd_compression_algorithm str advanced +quincy !runtime @osd &ms_osd_compress_mode =snappy
         Algorithms offered for compressing traffic between OSDs, preferred first
        ms_compress_secure bool advanced +quincy !runtime &ms_osd_compress_mode
         Permit compression on encrypted connections, although message sizes can then reveal content
        ms_learn_addr_from_peer bool advanced =true
         Take this process's own IP address from what its first peer sees, which helps with NAT
        ms_tcp_nodelay bool advanced =true
         Set TCP_NODELAY on connections, so that small messages are sent without delay
        ms_tcp_rcvbuf size advanced
         SO_RCVBUF for each connection; 0 lets the kernel size the buffer
        ms_tcp_prefetch_max_size size advanced =4096
         Size of the read-ahead buffer of each connection; larger reads bypass it
        +tentacle =65536
        ms_initial_backoff float advanced =0.2
         Seconds before the first attempt to reconnect after a connection fails
        ms_max_backoff float advanced &ms_initial_backoff =15
         Upper limit, in seconds, of the doubling delay between attempts to reconnect
        ms_crc_data bool dev =true
        ms_crc_header bool dev =true
        ms_die_on_bad_msg bool dev
        ms_die_on_unhandled_msg bool dev
        ms_die_on_old_message bool dev
        ms_die_on_skipped_message bool dev
        ms_die_on_bug bool dev
        ms_dispatch_throttle_bytes size advanced =104857600
         Total size of received messages that may await dispatch before reading pauses
        ms_bind_ipv4 bool advanced &ms_bind_ipv6 =true
         Pick an IPv4 address to listen on
        ms_bind_ipv6 bool advanced &ms_bind_ipv4
         Pick an IPv6 address to listen on
        ms_bind_prefer_ipv4 bool advanced
         List a daemon's IPv4 address first when it has both IPv4 and IPv6 addresses
        ms_bind_msgr1 bool advanced &ms_bind_msgr2 =true
         Listen for the legacy v1 wire protocol
        ms_bind_msgr2 bool advanced &ms_bind_msgr1 =true
         Listen for the v2 wire protocol, which supports encryption
        ms_bind_port_min int advanced =6800
         Start of the TCP port range in which OSDs, MDSs and managers look for free ports
        ms_bind_port_max int advanced =7300
         End of the TCP port range in which OSDs, MDSs and managers look for free ports
        +quincy =7568
        ms_bind_retry_count int advanced =3
         Number of times a daemon tries to bind its listening socket before it gives up
        ms_bind_retry_delay int advanced =5
         Seconds that a daemon waits after failing to bind its listening socket
        ms_bind_before_connect bool advanced
         Bind outgoing sockets to this process's own address, which fixes their source IP
        ms_tcp_listen_backlog int advanced =512
         Number of connections that the kernel queues on a listening socket until they are accepted
        ms_connection_ready_timeout uint advanced =10
         Seconds allowed for a new connection to complete its handshake
        ms_connection_idle_timeout uint advanced =900
         Seconds without any traffic after which a connection is closed
        ms_pq_max_tokens_per_priority uint dev =16777216
        ms_pq_min_cost size dev =65536
        ms_inject_socket_failures uint dev
        ms_inject_delay_type str dev !runtime
        ms_inject_delay_max float dev =1
        ms_inject_delay_probability float dev
        ms_inject_internal_delays float dev
        ms_inject_network_congestion uint dev +reef
        ms_time_events_min_wait_interval uint dev +tentacle <0 >60000000 =1000
        ms_client_throttle_retry_time_interval uint dev +tentacle <1000 >60000000 =5000
        ms_blackhole_osd bool dev
        ms_blackhole_mon bool dev
        ms_blackhole_mds bool dev
        ms_blackhole_mgr bool dev
        ms_blackhole_client bool dev
        ms_dump_on_send bool advanced
         Log a hex dump of every outgoing message
        ms_dump_corrupt_message_level int advanced =1
         debug_ms level from which a message that fails to decode is logged as a hex dump
        ms_async_op_threads uint advanced <1 >24 =3
         Number of threads that perform a process's network I/O
        ms_async_reap_threshold uint dev <1 =5
        ms_async_rdma_device_name str advanced
         RDMA device to use, such as mlx5_0; empty takes the first one
        ms_async_rdma_enable_hugepage bool advanced
         Allocate RDMA buffers from huge pages
        ms_async_rdma_buffer_size size advanced =131072
         Size of each registered RDMA send or receive buffer
        ms_async_rdma_send_buffers uint advanced =1024
         Number of RDMA buffers registered for sending
        ms_async_rdma_receive_buffers uint advanced =32768
         Upper limit of the pool of RDMA receive buffers; 0 lets it grow freely
        ms_async_rdma_receive_queue_len uint advanced =4096
         Number of receive work requests kept posted on an RDMA receive queue
        ms_async_rdma_support_srq bool advanced =true
         Let all RDMA connections use one shared receive queue
        ms_async_rdma_port_num uint advanced =1
         Physical port of the RDMA device to use, counted from 1
        ms_async_rdma_polling_us uint advanced =1000
         Microseconds of idle busy-polling for RDMA completions before waiting for an event
        ms_async_rdma_gid_idx int advanced
         Entry of the RDMA port's GID table to use as the local address
        ms_async_rdma_local_gid str advanced
         GID to look up in the RDMA port's table and use as the local address
        ms_async_rdma_roce_ver int advanced =1
         RoCE version that the entry selected by ms_async_rdma_local_gid must have
        ms_async_rdma_sl int advanced =3
         Service level of RDMA traffic, which selects its priority in the fabric
        ms_async_rdma_dscp int advanced =96
         Traffic class (DSCP marking) of RoCE packets
        ms_max_accept_failures int advanced =4
         A daemon aborts when accept() fails more than this many times in a row
        ms_async_rdma_cm bool advanced
         Set up RDMA connections with the RDMA connection manager instead of over TCP
        ms_async_rdma_type str advanced =ib
         RDMA transport: ib for InfiniBand and RoCE, or iwarp
        ms_dpdk_port_id int advanced
         Index of the DPDK Ethernet port to use
        ms_dpdk_coremask str advanced &ms_async_op_threads =0xF
         Hexadecimal mask of the CPU cores on which DPDK runs
        ms_dpdk_memory_channel str advanced =4
         Number of memory channels declared to DPDK at initialization
        ms_dpdk_hugepages str advanced
         Mount point of the hugetlbfs from which DPDK takes its memory
        ms_dpdk_pmd str advanced
         DPDK poll mode driver; if set while ms_dpdk_hugepages is empty, DPDK runs without huge pages
        ms_dpdk_devs_allowlist str advanced +quincy
         Arguments that restrict DPDK to certain PCI network devices
        ms_dpdk_host_ipv4_addr str advanced
         IPv4 address of this host in the DPDK network stack
        ms_dpdk_gateway_ipv4_addr str advanced
         Default gateway of the DPDK network stack
        ms_dpdk_netmask_ipv4_addr str advanced
         Netmask that goes with ms_dpdk_host_ipv4_addr
        ms_dpdk_lro bool advanced =true
         Use large receive offload on the DPDK port if the NIC supports it
        ms_dpdk_enable_tso bool advanced +quincy =true
         Use TCP segmentation offload on the DPDK port if the NIC supports it
        ms_dpdk_hw_flow_control bool advanced =true
         Turn on Ethernet flow control (pause frames) on the DPDK port
        ms_dpdk_hw_queue_weight float advanced =1
         Relative share of packets handled by a core that also serves a hardware queue
        ms_dpdk_debug_allow_loopback bool dev
        ms_dpdk_rx_buffer_count_per_core int advanced =8192
         Number of DPDK packet buffers that each core allocates for receiving
        inject_early_sigterm bool dev
        """
}
