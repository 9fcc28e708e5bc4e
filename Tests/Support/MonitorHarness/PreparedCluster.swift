import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorStore
import NIOCore
import TestClusters

/// The store of a small cluster with many kinds of state. Each sequence of hostile requests starts from a
/// copy of it.
package struct PreparedCluster {
    package struct SetupError: Error, CustomStringConvertible { package let description: String }

    package static let fsid = CephUUID(high: 0x0123_4567_89ab_cdef, low: 0xfedc_ba98_7654_3210)

    let memory: MemoryStore
    let now: UTime
    /// Input files for commands (`-i FILE`).
    let files: [[UInt8]]

    package init() throws {
        let (monitor, environment) = try SteppedEnvironment.newCluster()
        for command in Self.osds { try Self.ask(command, monitor) }
        for number in HostileClient.osds.indices { try Self.boot(number, monitor, environment) }
        for command in Self.parts { try Self.ask(command, monitor) }
        for (client, message) in [
            (HostileClient.mds, MessageSeeds.mdsBoot as any CephMessage),
            (.manager, MessageSeeds.managerBeacon), (.manager, MessageSeeds.managerBeacon),
        ] {
            try Self.send(message, client, monitor, environment)
        }
        var files: [[UInt8]] = []
        for command in ["osd getcrushmap", "osd getmap", "mon getmap", "auth export", "config dump"] {
            files.append(try Self.ask("{\"prefix\":\"\(command)\"}", monitor).output.byteArray)
        }
        self.files = files + [Array("[mon]\nosd_pool_default_size = 2\n[client.x]\nkey = =\n".utf8)]
        try environment.advance(by: .seconds(10))
        if let failure = environment.failure { throw SetupError(description: failure) }
        monitor.shutDown()
        (memory, now) = (environment.memory, environment.now)
    }

    /// An environment on a copy of the store.
    func environment() -> SteppedEnvironment {
        let environment = SteppedEnvironment(memory.copy())
        environment.now = now
        return environment
    }

    @discardableResult
    private static func ask(_ command: String, _ monitor: Monitor) throws -> CommandReply {
        let reply = try monitor.ask(json: command)
        guard reply.code == 0 else {
            throw SetupError(description: "\(command): \(reply.code) \(reply.status)")
        }
        return reply
    }

    private static func send(
        _ message: any CephMessage, _ client: HostileClient, _ monitor: Monitor,
        _ environment: SteppedEnvironment
    ) throws {
        let connection = ConnectionID(UInt64(clamping: client.name.number))
        if monitor.sessions[connection] == nil {
            monitor.sessionOpened(try client.session(on: connection))
        }
        monitor.receive(MessageEnvelope(message, tid: 1, source: client.name), on: connection)
        try environment.advance(by: .seconds(2))
    }

    private static func boot(
        _ number: Int, _ monitor: Monitor, _ environment: SteppedEnvironment
    ) throws {
        try send(MessageSeeds.osdBoot(number), HostileClient.osds[number], monitor, environment)
    }

    private static let osds = HostileClient.osds.indices.map {
        "{\"prefix\":\"osd new\",\"uuid\":\"\(MessageSeeds.uuid(ofOSD: $0))\"}"
    }

    /// The commands that set up the same cluster on another monitor, except for the running daemons.
    package static let commands = osds + parts

    private static let parts =
        HostileClient.osds.indices.map {
            "{\"prefix\":\"osd crush add\",\"id\":\($0),\"weight\":1.0,\"args\":[\"root=default\",\"host=host\($0)\"]}"
        } + [
            #"{"prefix":"config set","who":"mon","name":"mon_allow_pool_delete","value":"true"}"#,
            #"{"prefix":"osd erasure-code-profile set","name":"k2","profile":["k=2","m=1","crush-failure-domain=osd"]}"#,
            #"{"prefix":"osd pool create","pool":"data","pg_num":8}"#,
            #"{"prefix":"osd pool create","pool":"meta","pg_num":8}"#,
            #"{"prefix":"osd pool create","pool":"base","pg_num":8}"#,
            #"{"prefix":"osd pool create","pool":"cache","pg_num":8}"#,
            #"{"prefix":"osd pool create","pool":"rbd","pg_num":8}"#,
            #"{"prefix":"osd pool create","pool":"coded","pg_num":8,"pool_type":"erasure","erasure_code_profile":"k2"}"#,
            #"{"prefix":"osd pool mksnap","pool":"rbd","snap":"s"}"#,
            #"{"prefix":"osd tier add","pool":"base","tierpool":"cache"}"#,
            #"{"prefix":"osd tier cache-mode","pool":"cache","mode":"writeback"}"#,
            #"{"prefix":"osd tier set-overlay","pool":"base","overlaypool":"cache"}"#,
            #"{"prefix":"fs new","fs_name":"a","metadata":"meta","data":"data"}"#,
            #"{"prefix":"osd crush rule create-replicated","name":"r","root":"default","type":"osd"}"#,
            #"{"prefix":"config-key set","key":"mgr/x","val":"v"}"#,
            #"{"prefix":"auth get-or-create","entity":"client.x","caps":["mon","allow r"]}"#,
            #"{"prefix":"osd blocklist","blocklistop":"add","addr":"127.0.0.1:0/1"}"#,
            #"{"prefix":"osd set","key":"noout"}"#,
        ]
}
