import CephCluster
import CephEncoding
import CephPlacement
import MonitorStore
import SeededRandom
import TestClusters

@testable import Monitor
@testable import MonitorServices

/// A command whose effects nothing else causes or undoes, so that a monitor's state shows whether it was executed.
struct TracedCommand {
    let json: String
    var input = ""
    /// Whether the command can join any epoch, and therefore never waits for a second one.
    var joinsAnyEpoch = false
    /// The commands that are sent after this one has succeeded.
    var followUps: [TracedCommand] = []
    /// One result for each service that the command changes.
    var traces: (Monitor) -> [Bool] = { _ in [] }

    /// - Parameter number: makes the command's names unique.
    static func random(_ number: Int, using random: inout SeededRandom) -> [TracedCommand] {
        switch Int.random(in: 0..<16, using: &random) {
        case 0: [createPool("p\(number)", #","pool_type":"erasure""#)]
        case 1: erasurePools(number)
        case 2: poolWithRule(number)
        case 3: [newOSD(number, secret: "AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==")]
        case 4: [newOSD(number, secret: "invalid")]
        case 5: [dataPool("p\(number)")]
        case 6: [createPool("p\(number)", #","pgp_num":99"#)]
        case 7: [tierOfItself]
        case 8: [snapshot(number)]
        case 9, 10, 11: [blocklist(number)]
        default: [TracedCommand(json: untraced.randomElement(using: &random) ?? "")]
        }
    }

    /// Commands that conflict with each other, and with the messages of daemons.
    private static let untraced =
        (0..<3).flatMap { osd in ["down", "in", "add-noout", "rm-noout"].map { RoundCommands.state($0, osd) }
        } + [
            RoundCommands.state("out", 0), RoundCommands.state("out", 3), RoundCommands.upmap("1.0", 0, 3),
            RoundCommands.createPool("scratch"), RoundCommands.removePool("scratch"),
            #"{"prefix":"osd crush reweight","name":"osd.1","weight":2.0}"#,
            #"{"prefix":"pg repeer","pgid":"1.0"}"#, #"{"prefix":"mds fail","role_or_gid":"f:0"}"#,
            #"{"prefix":"mgr fail"}"#,
        ]

    private static func createPool(_ name: String, _ more: String = "") -> TracedCommand {
        TracedCommand(json: RoundCommands.createPool(name, more)) { [$0.osdMap.pool(named: name) != nil] }
    }

    /// Two pools that need the same new rule.
    private static func erasurePools(_ number: Int) -> [TracedCommand] {
        let rule = #"{"prefix":"osd crush rule create-erasure","name":"r\#(number)"}"#
        let more = #","pool_type":"erasure","rule":"r\#(number)""#
        return [TracedCommand(json: rule), createPool("p\(number)", more), createPool("q\(number)", more)]
    }

    private static func poolWithRule(_ number: Int) -> [TracedCommand] {
        let rule = TracedCommand(
            json:
                #"{"prefix":"osd crush rule create-replicated","name":"r\#(number)","root":"default","type":"osd"}"#
        ) { [$0.osdMap.crush.rule(named: "r\(number)") != nil] }
        return [rule, createPool("p\(number)", #","rule":"r\#(number)""#)]
    }

    private static func newOSD(_ number: Int, secret: String) -> TracedCommand {
        let id = Int32(10 + number)
        return TracedCommand(
            json: #"{"prefix":"osd new","uuid":"\#(ModelledOSD.uuid(id))","id":\#(id)}"#,
            input: #"{"cephx_secret":"\#(secret)"}"#
        ) {
            [$0.osdMap.exists(id), $0.services.auth.state.keys.secrets[AuthEntityName(.osd, "\(id)")] != nil]
        }
    }

    private static func dataPool(_ name: String) -> TracedCommand {
        var command = createPool(name)
        command.followUps = [addDataPool(name)]
        return command
    }

    private static func addDataPool(_ name: String) -> TracedCommand {
        TracedCommand(json: #"{"prefix":"fs add_data_pool","fs_name":"f","pool":"\#(name)"}"#) { monitor in
            let pool = monitor.osdMap.pool(named: name) ?? -1
            let isTagged = monitor.osdMap.pools[pool]?.applicationMetadata.contains("cephfs") == true
            return [isTagged, monitor.services.fileSystems.map.usesPool(pool)]
        }
    }

    private static var tierOfItself: TracedCommand {
        TracedCommand(json: RoundCommands.addTier("c", to: "c")) { [$0.osdMap.pools[3]?.isTier == true] }
    }

    private static func snapshot(_ number: Int) -> TracedCommand {
        TracedCommand(
            json: #"{"prefix":"osd pool mksnap","pool":"c","snap":"s\#(number)"}"#, joinsAnyEpoch: true
        ) {
            [$0.osdMap.pools[3]?.snapshot(named: "s\(number)") != nil]
        }
    }

    private static func blocklist(_ number: Int) -> TracedCommand {
        TracedCommand(json: RoundCommands.blocklist("add", 1000 + number), joinsAnyEpoch: true) { monitor in
            [monitor.osdMap.blocklist.contains { $0.address.nonce == 1000 + number }]
        }
    }
}
