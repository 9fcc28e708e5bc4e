import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement

// The beacons of MDS daemons, managers and NVMe-oF gateways. Each is built from this monitor's own maps.

extension ComparedMonitor {
    // MARK: MDS daemons

    private struct FSDump: Decodable {
        struct Daemon: Decodable {
            let gid: UInt32
            let name: String
            let state: String
            /// Only standbys have an epoch of their own.
            let epoch: UInt64?
        }
        struct Filesystem: Decodable {
            struct Map: Decodable {
                let epoch: UInt64
                let info: [String: Daemon]
            }
            let mdsmap: Map
        }
        let standbys: [Daemon]
        let filesystems: [Filesystem]

        /// A daemon with the epoch that it has to know and the number of daemons in its file system.
        func daemon(named name: String) -> (info: Daemon, epoch: UInt64, peers: Int)? {
            for map in filesystems.map(\.mdsmap) {
                if let info = map.info.values.first(where: { $0.name == name }) {
                    return (info, map.epoch, map.info.count)
                }
            }
            return standbys.first { $0.name == name }.map { ($0, $0.epoch ?? 0, 0) }
        }
    }

    func send(_ event: MDSEvent, fromMDS name: String) async throws {
        let known = try await read(FSDump.self, from: #"{"prefix":"fs dump","format":"json"}"#).daemon(
            named: name)
        var beacon = MMDSBeacon(
            fsid: Self.fsid, sequence: UInt64(nextNumber()), name: name, compat: .mdsDefault(at: release),
            features: features.rawValue, fsName: mdsPreferences[name] ?? "")
        beacon.compat.incompat.insert(.mdsInline)
        let current = (-10...15).map(MDSState.init).first { $0.name == known?.info.state } ?? .boot
        switch event {
        case .boot(let fsName): (beacon.fsName, mdsPreferences[name]) = (fsName, fsName)
        case _ where known == nil: break
        case .advance: beacon.state = Self.state(after: current, hasPeers: known?.peers != 1)
        case .report(let state): beacon.state = state
        case .warn:
            beacon.state = current
            beacon.health = MDSHealth(metrics: [
                .init(type: 1, severity: .warning, message: "Behind on trimming")
            ])
        }
        var gid = nextNumber()
        if beacon.state == .boot {
            beacon.systemInfo = ["hostname": "node0"]
            mdsGIDs[name] = gid
        } else if let known {
            (gid, beacon.paxos.version) = (known.info.gid, known.epoch)
        }
        beacon.globalID = UInt64(gid)
        try await send(
            [beacon], as: AuthEntityName(.mds, name), caps: "allow profile mds", nonce: gid,
            addresses: Self.addresses(ofMDS: gid))
    }

    static func addresses(ofMDS gid: UInt32) -> EntityAddressVector? {
        EntityAddressVector("[v2:127.0.0.1:6900/\(gid)]")
    }

    private static func state(after state: MDSState, hasPeers: Bool) -> MDSState {
        switch state {
        case .creating, .starting, .rejoin, .clientReplay: .active
        case .replay: hasPeers ? .resolve : .reconnect
        case .resolve: .reconnect
        case .reconnect: .rejoin
        case .stopping: .stopped
        default: state
        }
    }

    // MARK: Managers

    private struct ManagerDump: Decodable {
        struct Standby: Decodable {
            let gid: UInt32
            let name: String
        }
        enum CodingKeys: String, CodingKey {
            case activeGID = "active_gid"
            case activeName = "active_name"
            case standbys
        }
        let activeGID: UInt32
        let activeName: String
        let standbys: [Standby]
    }

    func send(_ event: ManagerEvent, fromManager name: String) async throws {
        let map = try await read(ManagerDump.self, from: #"{"prefix":"mgr dump","format":"json"}"#)
        let known = map.activeName == name ? map.activeGID : map.standbys.first { $0.name == name }?.gid
        let running = event == .start ? nil : known
        let gid = running ?? nextNumber()
        var beacon = MMgrBeacon(
            gid: UInt64(gid), name: name, fsid: Self.fsid, metadata: ["hostname": "node0"],
            modules: ["iostat", "prometheus"].map(ModuleInfo.init), features: features.rawValue)
        if running != nil, event == .claimActive || map.activeGID == gid {
            // Monitors connect to the active manager. Nothing can listen at port 0.
            func addresses(_ nonce: UInt32) -> EntityAddressVector {
                EntityAddressVector("[v2:127.0.0.1:0/\(nonce)]") ?? EntityAddressVector()
            }
            beacon.isAvailable = true
            beacon.serverAddresses = addresses(gid)
            beacon.services = ["prometheus": "port \(gid)"]
            beacon.clients = [MgrMap.Client(name: "libcephsqlite", addresses: addresses(gid + 1_000_000))]
        }
        let message: any CephMessage = event == .report ? report(of: gid) : beacon
        try await send([message], as: AuthEntityName(.mgr, name), caps: "allow profile mgr", nonce: gid)
    }

    private func report(of gid: UInt32) -> MMonMgrReport {
        var services = ServiceMap()
        services.epoch = UInt32(clamping: versionsBeforeStep[.servicemap]) + 1
        services.services["rgw"] = ServiceMap.Service()
        services.services["rgw"]?.daemons["one"] = ServiceMap.Daemon()
        return MMonMgrReport(
            serviceMap: services.encoded(level: release), gid: UInt64(gid),
            data: PGMapDigest().encoded(level: release))
    }

    // MARK: Gateways

    func send(_ event: GatewayEvent, fromGateway name: String) async throws {
        if event == .start {
            gatewayNonces[name] = nextNumber()
        } else if gatewayNonces[name] == nil {
            try await send(.start, fromGateway: name)
        }
        // ceph-mon takes any beacon with changed subsystems for that of an available gateway.
        if event == .fail { try await send(.serve, fromGateway: name) }
        var subsystem = NVMeofSubsystem()
        (subsystem.name, subsystem.listeners) = ("nqn", [NVMeofSubsystem.Listener()])
        var beacon = MNVMeofGwBeacon(
            gateway: name, group: NVMeofMap.GroupKey("rbd", "g"),
            subsystems: event == .serve || event == .fail ? [subsystem] : [],
            availability: event == .start ? .created : event == .fail ? .unavailable : .available,
            osdEpoch: try await osdMap().epoch)
        beacon.isDifferential = false
        try await send(
            [beacon], as: AuthEntityName(.client, name), caps: "allow profile rbd",
            nonce: gatewayNonces[name] ?? 0)
    }
}
