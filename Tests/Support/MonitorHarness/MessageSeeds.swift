import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore

/// Messages as the daemons and clients of ``PreparedCluster`` send them. Hostile clients mutate these seeds.
package enum MessageSeeds {
    /// A message's type and segments.
    package struct Seed: Sendable {
        package let kind: any CephMessage.Type
        package let version: UInt16
        package let front: [UInt8]
        package let data: [UInt8]

        init(_ message: any CephMessage) {
            kind = type(of: message)
            let (front, version) = message.encodedPayload()
            self.version = version.version
            self.front = front.byteArray
            data = message.data.byteArray
        }

        /// A seed of zero bytes, from which most message types can be decoded.
        init(zerosFor kind: any CephMessage.Type) {
            self.kind = kind
            version = kind.headVersion
            front = [UInt8](repeating: 0, count: 512)
            data = []
        }
    }

    /// The messages that the monitor handles.
    private static let known = (osdMessages + clientMessages + daemonMessages + quorumMessages).map {
        Seed($0)
    }

    /// Every message type, with the handled messages repeated to weight them.
    static let all = known + known + known + MessageCatalog.all.map { Seed(zerosFor: $0) }

    /// One or more seeds for every message type: realistic ones for handled types, and zeros for the rest.
    package static let table =
        known
        + MessageCatalog.all.filter { kind in !known.contains { $0.kind == kind } }.map { Seed(zerosFor: $0) }

    /// The text of the cluster log line that clients send.
    package static let logText = "hello"

    private static let fsid = PreparedCluster.fsid
    private static let group = PGID(pool: 1, seed: 3)
    private static let seen = PaxosServiceHeader(version: 1)

    static func uuid(ofOSD number: Int) -> CephUUID { CephUUID(high: 0x11, low: UInt64(number) + 1) }

    static func osdBoot(_ number: Int) -> MOSDBoot {
        let port = 6800 + number * 10
        var boot = MOSDBoot(
            heartbeatBackAddresses: HostileClient.addresses(port + 2),
            clusterAddresses: HostileClient.addresses(port + 4),
            heartbeatFrontAddresses: HostileClient.addresses(port + 6),
            metadata: ["hostname": "host\(number)", "ceph_version_short": "16.2.15"],
            features: CephFeatures.all.rawValue)
        boot.superblock.clusterFSID = fsid
        boot.superblock.osdFSID = uuid(ofOSD: number)
        boot.superblock.whoami = Int32(number)
        boot.superblock.currentEpoch = 1
        return boot
    }

    private static let osdMessages: [any CephMessage] = {
        let addresses = HostileClient.addresses(6810)
        var usage = OSDStat()
        usage.statfs.total = 1 << 30
        usage.statfs.available = 1 << 29
        return [
            osdBoot(0), osdBoot(1),
            MOSDFailure(fsid: fsid, targetOSD: 1, targetAddresses: addresses, epoch: 9, failedFor: 25),
            MOSDFailure(
                fsid: fsid, targetOSD: 1, targetAddresses: addresses, epoch: 9, flags: [.failed, .immediate]),
            MOSDAlive(paxos: seen, want: 9),
            MOSDBeacon(pgs: [group], minLastEpochClean: 7, reportInterval: 300),
            MOSDFull(mapEpoch: 9, state: OSDState([.full]).rawValue),
            MOSDMarkMeDown(
                fsid: fsid, targetOSD: 1, targetAddresses: addresses, epoch: 9, requestAck: true,
                downAndDead: true),
            MOSDMarkMeDead(fsid: fsid, targetOSD: 1, epoch: 9),
            MOSDPGTemp(mapEpoch: 9, pgTemp: [group: [1, 2]]), MOSDPGCreated(pgid: group),
            MOSDPGReadyToMerge(pgid: PGID(pool: 1, seed: 7), lastEpochStarted: 5, lastEpochClean: 5),
            MMonGetPurgedSnaps(start: 1, last: 20),
            MPGStats(fsid: fsid, osdStat: usage, pgStat: [group: PGStat()], epoch: 9),
        ]
    }()

    private static let clientMessages: [any CephMessage] = {
        let operations: [MPoolOp.Op] = [
            .create, .delete, .createSnap, .deleteSnap, .createUnmanagedSnap, .deleteUnmanagedSnap,
        ]
        let line = LogEntry(
            name: AuthEntityName(.client, "x"), rank: EntityName(.client, 1), sequence: 1, message: logText,
            channel: "cluster")
        let names = ["osdmap", "monmap", "config", "mdsmap", "fsmap", "mgrmap", "log-info", "kv:mgr/"]
        return operations.map { MPoolOp(fsid: fsid, pool: 5, op: $0.rawValue, snapID: 1, name: "t") }
            + names.map { MMonSubscribe(what: [$0: .init(start: 1)], hostname: "h") }
            + ["osdmap", "monmap", "mdsmap"].map { MMonGetVersion(handle: 1, what: $0) }
            + [
                MRemoveSnaps(snaps: [5: [1, 2]]), MStatfs(fsid: fsid, dataPool: 1),
                MGetPoolStats(fsid: fsid, pools: ["data"]), MLog(fsid: fsid, entries: [line]),
                MMonGetOSDMap(fullFirst: 1, fullLast: 5, incrementalFirst: 6, incrementalLast: 9),
                MGetConfig(name: AuthEntityName(.osd, "0"), host: "h", deviceClass: "ssd"),
                MCommand(fsid: fsid, command: [#"{"prefix":"version"}"#]), MAuth(protocolNumber: 2),
            ]
    }()

    static let mdsBoot = MMDSBeacon(
        fsid: fsid, globalID: 4200, state: .boot, sequence: 1, name: "a", compat: .mdsAll,
        systemInfo: ["hostname": "h"], features: CephFeatures.all.rawValue)

    static let managerBeacon = MMgrBeacon(
        serverAddresses: HostileClient.addresses(7900), gid: 4300, isAvailable: true, name: "x", fsid: fsid,
        metadata: ["hostname": "h"], features: CephFeatures.all.rawValue)

    private static let daemonMessages: [any CephMessage] = {
        let active = MMDSBeacon(
            paxos: seen, fsid: fsid, globalID: 4200, state: .active, sequence: 3, name: "a", compat: .mdsAll,
            features: CephFeatures.all.rawValue)
        var services = ServiceMap()
        services.epoch = 2
        return [
            mdsBoot, active, MMDSLoadTargets(globalID: 4200, targets: [0, 1]), managerBeacon,
            MMonMgrReport(
                serviceMap: CephEncoder.encode(services), gid: 4300, data: CephEncoder.encode(PGMapDigest())),
        ]
    }()

    /// Messages between monitors. The forwarded command carries capabilities that its sender chose.
    private static let quorumMessages: [any CephMessage] = {
        let order = MMonCommand(
            fsid: fsid, command: [#"{"prefix":"config-key set","key":"forwarded","val":"1"}"#])
        let map = CephEncoder.encode(MonMap())
        return [
            MForward(
                tid: 1, clientCaps: .allowAll, entityName: AuthEntityName(.client, "admin"),
                message: EmbeddedMessage(
                    MessageEnvelope(order, tid: 1, source: HostileClient.admin.name))),
            MMonElection(fsid: fsid, epoch: 101, monMap: map), MMonGlobalID(oldMaxID: 1 << 40),
            MMonHealthChecks(), MMonJoin(fsid: fsid, name: "z", addresses: HostileClient.addresses(3400)),
            MMonPaxos(op: .collect, epoch: 101, pn: 1 << 32), MMonPing(), MMonProbe(fsid: fsid, name: "z"),
            MMonScrub(op: .scrub, version: 1), MMonSync(op: .getCookieFull), MTimeCheck2(op: .ping),
            MRoute(sessionMonTid: 1),
        ]
    }()
}
