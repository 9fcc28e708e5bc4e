import CephEncoding

/// Arguments for hostile commands: the names of ``PreparedCluster``, and boundary values.
enum HostileWords {
    static let numbers = [
        "-1", "10", "16", "255", "256", "1000", "32767", "65535", "65536", "1048576", "2147483646",
        "2147483647",
        "2147483648", "-2147483648", "-2147483649", "4294967295", "4294967296", "4611686018427387904",
        "9223372036854775806", "9223372036854775807", "-9223372036854775807", "-9223372036854775808",
        "18446744073709551615",
    ]
    static let fractions = [
        "0.0", "-0.0", "0.5", "1.0", "1.5", "-1.0", "65535.9", "65536.0", "1e10", "4294967296.0", "9.3e18",
        "1.9e19",
        "1e308", "-1e308", "1e-308", "0.8500000001", "0.95",
    ]
    /// Unusual values for string arguments.
    static let texts: [String] =
        numbers + fractions + [
            "", " ", "\n", "a\nb", "\0", "nan", "inf", "-inf", "1T", "99999999999999999999", "0x7fffffff",
            "*",
            "all", "any", "9223372036854775807w", "99999999999999h", "-1s", "1e400", "\u{10ffff}", "é", "a/b",
            "..",
            "=", "a=", "=a", ",", "--yes-i-really-mean-it", "1.7fffffff", "1.ffffffff",
            "9223372036854775807.0", String(cephBytes: [0xff, 0xfe, 0x80]),
            String(repeating: "a", count: 5000), String(repeating: "a.b ", count: 20_000),
        ]

    static let pools = ["data", "meta", "base", "cache", "rbd", "coded", "t", "1", "5"]
    static let osds = [
        "0", "1", "osd.2", "osd.3", "osd.4", "all", "any", "*", "osd.2147483647", "4294967296",
    ]
    static let caps = [
        "allow *", "allow r", "allow rwx", "profile osd", "allow profile mds", "profile rbd pool=rbd",
        "allow rw fsname=a", "allow command \"osd new\" with id regex \"(a*)*b\"",
    ]
    private static let buckets = ["default", "host0", "host1", "host2", "osd.0", "osd.3", "t", "default~ssd"]
    /// Keys that have a meaning in the store, and that users may also choose as names.
    private static let storedKeys = [
        "last_committed", "first_committed", "format_version", "full_latest", "full_5", "quorum", "leader",
        "mutes", "creating", "osdmap", "paxos", "mon_forward", "latest", "config/", "config/x",
        "config/global/mon_max_pg_per_osd", "config/osd/class:ssd/x", "config-history/", "config-history/5/",
        "config-history/18446744073709551615/+global/x", "mgr/", "dm-crypt/osd/x/luks",
    ]
    static let names =
        pools + buckets + storedKeys + ["a", "x", "r", "k2", "ssd", "client.x", "replicated_rule"]

    private static let values =
        numbers + [
            "0", "1", "2", "3", "8", "64", "true", "false", "r", "k2", "on", "0.5", "snappy", "force", "1h",
            "10M",
            "3600", "unset", "all",
        ]
    static let options = [
        "osd_pool_default_size", "osd_pool_default_min_size", "osd_pool_default_pg_num",
        "osd_pool_default_pgp_num", "osd_pool_default_crush_rule", "osd_pool_default_flags",
        "osd_pool_default_hit_set_bloom_fpp", "osd_pool_default_cache_target_full_ratio",
        "osd_pool_default_cache_min_flush_age", "osd_pool_default_erasure_code_profile",
        "mon_max_pg_per_osd", "mon_max_pool_pg_num", "mon_osd_full_ratio", "mon_osd_down_out_interval",
        "mon_osd_min_in_ratio", "mon_osd_adjust_heartbeat_grace", "mon_osd_laggy_halflife",
        "mon_osd_report_timeout", "mon_osd_blocklist_default_expire", "mon_health_to_clog_interval",
        "mon_mgr_beacon_grace", "mds_beacon_grace", "mon_log_max", "mon_log_max_summary",
        "mon_max_snap_prune_per_epoch", "osd_heartbeat_grace", "mon_min_osdmap_epochs",
        "mon_osd_max_creating_pgs",
        "mon_warn_on_pool_no_redundancy", "mon_osdmap_full_prune_interval", "mon_osdmap_full_prune_min",
        "paxos_service_trim_min", "paxos_service_trim_max", "paxos_stash_full_interval",
    ]

    /// Plausible values, by parameter name.
    static let known: [String: [String]] = [
        "pool": pools, "poolstr": pools, "ids": osds, "val": values, "value": values,
        "name": buckets + options + ["a", "k2", "r", "x", "replicated_rule"],
        "who": [
            "mon", "osd", "osd.0", "global", "client.x", "mds.a", "mgr.x", "x", "a", "4200", "class:ssd/osd",
        ],
        "key": ["mgr/x", "noout", "daemon-private/osd.0/a", "x", "mon_max_pg_per_osd"] + storedKeys,
        "entity": ["client.x", "client.y", "osd.0", "osd.9", "mds.a", "mgr.x", "mon."],
        "args": ["host=host0", "root=default", "host=t", "rack=u", "osd=osd.0", "weight=1"],
        "class": ["ssd", "hdd", "t"], "app": ["rbd", "cephfs", "rgw", "t"],
        "profile": [
            "k=2", "m=1", "m=2", "plugin=jerasure", "plugin=isa", "w=8", "technique=cauchy_good",
            "crush-failure-domain=osd", "crush-root=default", "k=2147483647", "m=-1", "packetsize=0", "k2",
            "plugin=lrc", "l=3", "plugin=shec", "c=1", "stripe_unit=4097", "plugin=clay", "d=4", "optimal",
        ],
        "role": ["0", "a:0", "a", "4200", "a:4294967295"],
        "role_or_gid": ["0", "a:0", "4200", "18446744073709551615"],
        "fs_name": ["a", "b"], "filesystem": ["a", "b"], "snap": ["s", "t"], "ttl": ["1h", "10", "4w"],
        "code": ["OSD_DOWN", "POOL_NO_REDUNDANCY", "X"], "type": ["host", "osd", "rack", "root", "straw2"],
        "root": ["default", "host0"], "ancestor": ["host=host0", "default"], "srcname": buckets,
        "dstname": buckets,
        "item": buckets, "bucket": buckets, "dest": ["root=default", "host=host1"],
        "module": ["iostat", "t"],
        "range": ["127.0.0.0/8"], "states": ["up", "in", "down", "destroyed"], "node": buckets,
        "weights": ["{\"0\":0,\"1\":65536}", "{\"0\":4294967296}", "{\"-1\":1}"],
        "erasure_code_profile": ["k2", "default"], "rule": ["r", "replicated_rule", "0"],
        "uuid": ["00000000-0000-0011-0000-000000000001", "00000000-0000-0011-0000-00000000000a"],
    ]

    static let byType: [String: [String]] = [
        "CephPoolname": pools, "CephName": ["osd.0", "osd.1", "mon.a", "client.x"],
        "CephPgid": ["1.0", "1.7", "5.3", "6.1", "1.ffffffff", "9999999999.0", "-1.0", "1", "1.8"],
        "CephUUID": ["00000000-0000-0011-0000-000000000001", "6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11"],
        "CephEntityAddr": addresses, "CephIPAddr": addresses,
    ]
    private static let addresses = [
        "127.0.0.1:0/1", "127.0.0.1:6800/7", "v2:1.2.3.4:65536/4294967296", "[::1]:0/0", "1.2.3.4/33",
        "127.0.0.1:0/4294967295", "10.0.0.0/8",
    ]
}
