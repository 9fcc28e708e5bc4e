/// Commands for a small cluster, in groups whose members concern the same things.
package enum RoundCommands {
    private static func command(_ prefix: String, _ fields: String = "") -> String {
        "{\"prefix\":\"\(prefix)\"\(fields.isEmpty ? "" : ",")\(fields)}"
    }

    private static let sure = #""yes_i_really_mean_it":true"#

    package static func removePool(_ name: String) -> String {
        command("osd pool rm", #""pool":"\#(name)","pool2":"\#(name)","yes_i_really_really_mean_it":true"#)
    }

    package static func createPool(_ name: String, _ more: String = "") -> String {
        command("osd pool create", #""pool":"\#(name)","pg_num":2\#(more)"#)
    }

    package static func setPool(_ name: String, _ variable: String, _ value: String) -> String {
        command("osd pool set", #""pool":"\#(name)","var":"\#(variable)","val":"\#(value)""#)
    }

    package static func addTier(_ tier: String, to base: String) -> String {
        command("osd tier add", #""pool":"\#(base)","tierpool":"\#(tier)""#)
    }

    package static func state(_ word: String, _ osd: Int) -> String {
        command("osd \(word)", #""ids":["\#(osd)"]"#)
    }

    package static func upmap(_ pg: String, _ from: Int, _ to: Int) -> String {
        command("osd pg-upmap-items", #""pgid":"\#(pg)","id":[\#(from),\#(to)]"#)
    }

    package static func blocklist(_ operation: String, _ nonce: Int) -> String {
        command("osd blocklist", #""blocklistop":"\#(operation)","addr":"10.0.0.1:0/\#(nonce)""#)
    }

    private static func rename(_ old: String, _ new: String) -> String {
        command("osd pool rename", #""srcpool":"\#(old)","destpool":"\#(new)""#)
    }

    private static func move(_ osd: Int, to host: String) -> String {
        command(
            "osd crush create-or-move", #""id":\#(osd),"weight":1.0,"args":["root=default","host=\#(host)"]"#)
    }

    private static func newOSD(_ last: Int, _ more: String = "") -> String {
        command("osd new", #""uuid":"00000000-0000-0000-0000-00000000010\#(last)"\#(more)"#)
    }

    package static let removeRule = command("osd crush rule rm", #""name":"r""#)
    package static let newFilesystem = command("fs new", #""fs_name":"f","metadata":"a","data":"b""#)
    private static let createRule = command(
        "osd crush rule create-replicated", #""name":"r","root":"default","type":"osd""#)

    /// Applies to a cluster of four OSDs. The pools `a`, `b`, `c` and `d` get the numbers 1 to 4.
    package static let setup = [
        createPool("a"), createPool("b"), createPool("c"), createPool("d"), addTier("d", to: "c"), createRule,
        command("osd erasure-code-profile set", #""name":"e","profile":["k=2","m=1"]"#),
        command("osd crush rule create-erasure", #""name":"coded","profile":"e""#),
        command("osd set-require-min-compat-client", #""version":"reef",\#(sure)"#),
        state("down", 3), state("out", 2), blocklist("add", 1),
    ]

    package static let groups = [rules, pools, osds, places, settings]

    private static let rules = [
        removeRule, createRule, createPool("n", #","rule":"r""#), setPool("a", "crush_rule", "r"),
        command("osd crush rule rename", #""srcname":"r","dstname":"s""#), removePool("a"),
        createPool("n", #","pool_type":"erasure","erasure_code_profile":"e","rule":"coded""#),
        command("osd erasure-code-profile rm", #""name":"e""#),
        command("osd crush rule rm", #""name":"coded""#),
        command("osd erasure-code-profile set", #""name":"e","profile":["k=2","m=2"],"force":true,\#(sure)"#),
    ]

    private static let pools = [
        removePool("a"), removePool("b"), removePool("d"), createPool("n"), createPool("a"), rename("a", "n"),
        rename("b", "n"), rename("b", "a"), addTier("a", to: "b"), addTier("b", to: "a"),
        addTier("b", to: "c"),
        command("osd tier remove", #""pool":"c","tierpool":"d""#), newFilesystem,
        command("osd tier set-overlay", #""pool":"c","overlaypool":"d""#),
        command("osd tier cache-mode", #""pool":"d","mode":"writeback""#),
        command("fs add_data_pool", #""fs_name":"f","pool":"c""#),
        command("osd pool mksnap", #""pool":"a","snap":"s""#),
        command("osd pool rmsnap", #""pool":"a","snap":"s""#),
        command("osd pool application enable", #""pool":"b","app":"rbd""#),
        command("osd pool application enable", #""pool":"b","app":"rgw""#),
        setPool("a", "size", "3"), setPool("a", "min_size", "3"), setPool("a", "nodelete", "true"),
        setPool("a", "pgp_num_actual", "1"), setPool("b", "pgp_num_actual", "1"),
    ]

    private static let osds = [
        state("down", 0), state("out", 0), state("in", 0), state("in", 2), state("out", 2), state("out", 3),
        state("rm", 3), state("rm", 0), state("stop", 0), state("stop", 3), newOSD(1), newOSD(2),
        newOSD(3, #","id":3"#), newOSD(4, #","id":6"#), command("osd setmaxosd", #""newmax":3"#),
        command("osd reweight", #""id":0,"weight":0.5"#), command("osd reweight", #""id":3,"weight":0.5"#),
        command("osd destroy-actual", #""id":3,\#(sure)"#), command("osd purge-actual", #""id":3,\#(sure)"#),
        command("osd lost", #""id":3,\#(sure)"#), command("osd primary-affinity", #""id":3,"weight":0.5"#),
    ]

    private static let places = [
        upmap("1.0", 0, 3), upmap("1.0", 1, 3), upmap("1.1", 0, 2), upmap("1.1", 1, 3), removePool("a"),
        command("osd rm-pg-upmap-items", #""pgid":"1.0""#), command("pg repeer", #""pgid":"1.0""#),
        command("osd pg-temp", #""pgid":"1.1","id":[3,0]"#), command("osd purge-actual", #""id":3,\#(sure)"#),
        state("in", 2), state("out", 3), move(3, to: "host0"), move(3, to: "other"), move(2, to: "other"),
        command("osd crush set-device-class", #""class":"ssd","ids":["3"]"#),
        command("osd crush set-device-class", #""class":"hdd","ids":["3","0"]"#),
        command("osd crush reweight", #""name":"osd.3","weight":2.0"#),
        command("osd crush rm", #""name":"osd.3""#), command("osd crush rm", #""name":"host3""#),
    ]

    private static let settings = [
        blocklist("add", 1), blocklist("rm", 1), blocklist("add", 2), blocklist("rm", 2),
        command("osd blocklist clear"), command("osd set", #""key":"noout""#),
        command("osd unset", #""key":"noout""#), command("osd pause"), command("osd set", #""key":"noin""#),
        command("osd unpause"),
        command("osd set-group", #""flags":"noout","who":["osd.3"]"#), state("rm", 3),
        command("osd unset-group", #""flags":"noout","who":["osd.3"]"#),
    ]
}
