import CephEncoding
import CephTypes
import MonitorStore

/// Something that a rescued cluster lacks.
public struct RescueLoss: Sendable {
    public let what: String
    /// What it means, and what to do.
    public let meaning: String
    /// To type once the monitor runs.
    public var commands: [String] = []
}

extension Rescue {
    /// A line for each part of the state that was found: its name, its extent, its source.
    public var findings: [(part: String, extent: String, source: String)] {
        let map = osdMap
        var lines = [
            (
                "OSD maps",
                "epochs \(osdEpochs.lowerBound) to \(osdEpochs.upperBound), the newest of \(map.modified.toTheSecond): "
                    + "\(map.osdCount) OSDs, \(map.pools.count) pools", osdMapsFrom
            )
        ]
        if !logins.state.keys.secrets.isEmpty {
            let extent = "\(logins.state.keys.secrets.count) keys"
            let added =
                logins.added.isEmpty
                ? "" : "\(logins.source == nil ? "" : ", ")\(logins.added.count) from keyrings"
            lines.append(("logins", extent, (logins.source?.name ?? "") + added))
        }
        for service in services {
            var extent = "version \(service.version)"
            if service.kind.service == "kv" {
                extent = diskKeyExtent
            }
            lines.append((service.title, extent, service.source))
        }
        return lines
    }

    /// What is missing, the worst first.
    public var losses: [RescueLoss] {
        lostMaps + unseenMaps + missingGroups + partedMaps + lockedDisks + damagedConfiguration + damagedRest
            + missingConfiguration
            + missingFilesystems + missingLogins + staleParts + missingRest
    }

    private var lostMaps: [RescueLoss] {
        guard mayLackMaps else { return [] }
        return [
            RescueLoss(
                what: "perhaps OSD maps after \(osdMap.epoch) (\(osdMap.modified.toTheSecond))",
                meaning:
                    "parts of a store are lost, and not all OSDs are here. OSDs delete all pools that the monitors don't know: "
                    + "give the maps of all OSDs")
        ]
    }

    /// Nobody knows whether these OSDs have seen more.
    private var unseenMaps: [RescueLoss] {
        let unread = unreadOSDs
        guard !unread.isEmpty else { return [] }
        let names = unread.prefix(20).map { "osd.\($0)" }.joined(separator: ", ")
        return [
            RescueLoss(
                what:
                    "what \(names)\(unread.count > 20 ? ", …" : "") may have seen after \(osdMap.modified.toTheSecond)",
                meaning:
                    "their maps are not here. OSDs delete all pools that the monitors don't know: give the maps of every "
                    + "OSD that ran to the end, or be sure that no pool was made since")
        ]
    }

    /// Data that no OSD has whose maps were read.
    private var missingGroups: [RescueLoss] {
        guard !lastHolders.missing.isEmpty else { return [] }
        let pools = lastHolders.missing.sorted { $0.key < $1.key }.map { number, count in
            "\(osdMap.poolNames[number] ?? "\(number)") (\(count) of \(osdMap.pools[number]?.pgNum ?? 0) groups)"
        }
        let osds = lastHolders.holders.sorted().map { "osd.\($0)" }
        return [
            RescueLoss(
                what:
                    "objects of \(pools.joined(separator: ", ")): their newest copies are on \(osds.joined(separator: ", ")) alone",
                meaning:
                    "they can be read once these run; what a dead disk alone had is lost",
                commands: ["ceph pg ls down", "ceph pg ls stale"])
        ]
    }

    /// After an earlier rescue from an old store.
    private var partedMaps: [RescueLoss] {
        guard let parted = osdMaps.parted else { return [] }
        var losses = [
            RescueLoss(
                what: "changes of OSDs and pools that monitors made on an old store",
                meaning:
                    "OSDs know other maps than these monitors, so theirs count"
                    + (parted.returned.isEmpty
                        ? "" : "; pools that come back: \(parted.returned.joined(separator: ", "))"))
        ]
        if !parted.clashing.isEmpty {
            losses.append(
                RescueLoss(
                    what: "perhaps objects of \(parted.clashing.joined(separator: ", "))",
                    meaning:
                        "two pools had the same number, one on the old store: look through these before you write"
                ))
        }
        return losses
    }

    private static let adviceOnOpenDisks =
        "Don't reboot their hosts: an OSD whose disk is open runs without the key. When the cluster is healthy, replace these "
        + "OSDs one by one"

    private var lockedDisks: [RescueLoss] {
        let locked = lockedOSDs
        guard !locked.isEmpty else { return [] }
        return [
            RescueLoss(
                what: "the disk keys of \(locked.joined(separator: ", ")) (config-key dm-crypt/…)",
                meaning:
                    "once closed, these disks stay closed. \(Self.adviceOnOpenDisks)")
        ]
    }

    private func has(_ service: String) -> Bool { services.contains { $0.kind.service == service } }

    private var missingConfiguration: [RescueLoss] {
        guard !has("kv") else { return [] }
        return [
            RescueLoss(
                what: "the disk keys of encrypted OSDs (config-key dm-crypt/…)",
                meaning:
                    "without encryption, nothing is lost. Else disks stay closed once they are. \(Self.adviceOnOpenDisks)"
            ),
            RescueLoss(
                what: "the configuration (`ceph config`) and all other config-keys",
                meaning:
                    "every option has its default again; managers' modules have lost their settings: the dashboard its "
                    + "users, cephadm its hosts and services"),
        ]
    }

    /// The parts that can't be read of the store that the configuration comes from, and that can have had some of it.
    private var configurationGaps: (source: StoreSource, gaps: [StoreSource.Gap])? {
        guard let service = services.first(where: { $0.kind.service == "kv" }),
            let source = inputs.old.first(where: { $0.name == service.source })
        else { return nil }
        let gaps = source.gaps.filter { gap in
            gap.mayHide(StoreKey("mon_config_key", "")) || gap.mayHide(StoreKey("mon_config_key", "~"))
                || gap.after?.prefix == "mon_config_key" || gap.before?.prefix == "mon_config_key"
                || gap.keys.contains { $0.prefix == "mon_config_key" }
        }
        return gaps.isEmpty ? nil : (source, gaps)
    }

    var mayLackConfiguration: Bool { configurationGaps != nil }

    private var damagedConfiguration: [RescueLoss] {
        guard let (source, gaps) = configurationGaps else { return [] }
        let filled = filledKeys
        let isAnywhere = gaps.contains { $0.keys.isEmpty && $0.after == nil && $0.before == nil }
        let places = isAnywhere ? "" : " \(gaps.map(\.place).joined(separator: ", "))"
        return [
            RescueLoss(
                what: "perhaps some config-keys\(places), keys of encrypted disks among them",
                meaning:
                    "\(isAnywhere ? "parts" : "that part") of \(source.name) can't be read: don't reboot hosts with encrypted "
                    + "OSDs before `ceph config-key ls` shows dm-crypt/osd/…/luks for each"
                    + (filled.isEmpty ? "" : "; from older stores: \(filled.joined(separator: ", "))"),
                commands: ["ceph config dump", "ceph config-key ls"])
        ]
    }

    /// Where the version after the newest that was found can lie in a part that can't be read.
    private var damagedRest: [RescueLoss] {
        var lacking: [(title: String, source: String, command: String)] = []
        if let source = logins.source, source.mayHide("auth", "\(logins.version &+ 1)") {
            lacking.append(("logins", source.name, "ceph auth ls"))
        }
        for (service, command) in [("mdsmap", "ceph fs ls"), ("mgr", "ceph mgr module ls")] {
            guard let found = services.first(where: { $0.kind.service == service }),
                let source = inputs.old.first(where: { $0.name == found.source }),
                source.mayHide(service, "\(found.version &+ 1)")
            else { continue }
            lacking.append((found.title, source.name, command))
        }
        guard !lacking.isEmpty else { return [] }
        return [
            RescueLoss(
                what: "perhaps the last changes of \(lacking.map(\.title).joined(separator: ", "))",
                meaning:
                    "parts of \(Set(lacking.map(\.source)).sorted().joined(separator: ", ")) can't be read: look "
                    + "whether something new is missing",
                commands: lacking.map(\.command))
        ]
    }

    /// The pools say which file systems there were. Ceph makes one again from its pools.
    private var missingFilesystems: [RescueLoss] {
        guard !has("mdsmap") else { return [] }
        var pools: [String: (metadata: [String], data: [String])] = [:]
        for (number, pool) in osdMap.pools {
            let name = osdMap.poolNames[number] ?? "\(number)"
            for (role, filesystem) in pool.applicationMetadata["cephfs"] ?? [:] {
                if role == "metadata" { pools[filesystem, default: ([], [])].metadata.append(name) }
                if role == "data" { pools[filesystem, default: ([], [])].data.append(name) }
            }
        }
        return pools.sorted { $0.key < $1.key }.map { name, pools in
            var commands: [String] = []
            if let metadata = pools.metadata.first, let data = pools.data.first {
                commands = [
                    "ceph fs new \(name) \(metadata) \(data) --force --recover",
                    "ceph fs set \(name) joinable true",
                ]
                commands += pools.data.dropFirst().map { "ceph fs add_data_pool \(name) \($0)" }
            }
            return RescueLoss(
                what: "the map of file system '\(name)'",
                meaning:
                    "its files are all there, in its pools; these commands re-create it from them, with one active MDS"
                    + (pools.data.count > 1
                        ? " (the first data pool must be the one that it was made with)" : ""),
                commands: commands)
        }
    }

    private var missingLogins: [RescueLoss] {
        var losses: [RescueLoss] = []
        let osds = osdMap.osdNumbers.filter { osd in
            osdMap.exists(osd) && !osdMap.state(of: osd).contains(.destroyed)
                && logins.state.keys.secrets[AuthEntityName(.osd, "\(osd)")] == nil
        }
        if !osds.isEmpty {
            let names =
                osds.prefix(20).map { "osd.\($0)" }.joined(separator: ", ") + (osds.count > 20 ? ", …" : "")
            losses.append(
                RescueLoss(
                    what: "the keys of \(names)",
                    meaning:
                        "these OSDs cannot authenticate: pass their data directories with --keyrings, or import each key",
                    commands: ["ceph auth import -i /var/lib/ceph/osd/ceph-N/keyring"]))
        }
        if logins.source == nil {
            losses.append(
                RescueLoss(
                    what: "the logins of clients whose keyrings were not given",
                    meaning: "import each client's keyring (with its capabilities), or make new ones",
                    commands: ["ceph auth import -i /etc/ceph/ceph.client.NAME.keyring"]))
        }
        if !logins.guessed.isEmpty {
            losses.append(
                RescueLoss(
                    what: "the capabilities of \(logins.guessed.map(\.description).joined(separator: ", "))",
                    meaning: "they have the usual ones of their kind"))
        }
        if !logins.leftOut.isEmpty {
            losses.append(
                RescueLoss(
                    what: "\(logins.leftOut.map(\.description).joined(separator: ", ")): in keyrings only",
                    meaning:
                        "the newest list doesn't have them, or nothing says what they may do. If they are wanted: "
                        + "ceph auth import"))
        }
        if !logins.replaced.isEmpty {
            losses.append(
                RescueLoss(
                    what: "the old keys of \(logins.replaced.map(\.description).joined(separator: ", "))",
                    meaning: "their data directories have newer keys, which take precedence"))
        }
        return losses
    }

    /// Changes since an old store was left behind.
    private var staleParts: [RescueLoss] {
        let stale = Set(services.map(\.source)).sorted().compactMap { name in
            inputs.old.first { $0.name == name }.flatMap { isOld($0) ? $0 : nil }
        }
        return stale.map { source in
            let map = OSDMapSource.newestMap(in: source)
            return RescueLoss(
                what:
                    "changes after \(map?.modified.toTheSecond ?? "its last map") to what comes from \(source.name)",
                meaning:
                    "OSDs have seen \(UInt64(osdMap.epoch) - UInt64(map?.epoch ?? 0)) newer maps than it: look through "
                    + "logins, configuration and file systems for what was changed since")
        }
    }

    private var missingRest: [RescueLoss] {
        var losses: [RescueLoss] = []
        if !has("mgr") {
            losses.append(
                RescueLoss(
                    what: "the list of enabled manager modules",
                    meaning: "the usual ones are on; enable others again",
                    commands: ["ceph mgr module ls", "ceph mgr module enable NAME"]))
        }
        losses += deducedCiphers
        if !has("logm") {
            losses.append(
                RescueLoss(what: "the cluster's log", meaning: "it starts empty; no data depends on it"))
        }
        return losses
    }

    /// Since 20.2 the monmap has them.
    private var deducedCiphers: [RescueLoss] {
        guard monMapSource == nil, monMap.minMonRelease >= .tentacle else { return [] }
        guard monMap.ciphers.service.isSecure else {
            return [
                RescueLoss(
                    what: "which cipher tickets have",
                    meaning:
                        "AES-128, like the daemons' keys. Where all daemons know AES-256 (20.2.4 and later), end it",
                    commands: ["ceph mon set auth_service_cipher aes256k"])
            ]
        }
        let weak = logins.state.keys.secrets.filter { !$0.value.key.kind.isSecure }.keys.map(\.description)
        guard weak.isEmpty else {
            return [
                RescueLoss(
                    what: "which ciphers clients may use",
                    meaning:
                        "AES-128 is allowed too: \(weak.sorted().joined(separator: ", ")) \(weak.count == 1 ? "has such a key" : "have such keys")"
                )
            ]
        }
        return [
            RescueLoss(
                what: "which ciphers clients may use",
                meaning:
                    "AES-128 is allowed too, so that older clients' keys work; without such clients, end it",
                commands: ["ceph mon set auth_allowed_ciphers aes256k"])
        ]
    }
}
