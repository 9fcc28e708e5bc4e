import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ClusterFounding
import MonitorStore
import StoreCheck
import StoreContents

/// Something that a rescued cluster lacks.
package struct RescueLoss: Sendable {
    package let what: String
    /// The consequences of the loss, and the next step.
    package let meaning: String
    /// The commands to run once the monitor is up.
    package var commands: [String] = []
}

extension Rescue {
    /// A line for each part of the state that was found: its name, its extent, its source.
    package var findings: [(part: String, extent: String, source: String)] {
        let map = osdMap
        var lines = [
            (
                "OSD maps",
                "epochs \(osdEpochs.lowerBound) to \(osdEpochs.upperBound), the newest of \(map.modified.toTheSecond): "
                    + "\(map.osdCount) OSDs, \(map.pools.count) pools", osdMapsFrom
            )
        ]
        if !authKeys.state.keys.secrets.isEmpty {
            let extent = "\(authKeys.state.keys.secrets.count) keys"
            let added =
                authKeys.added.isEmpty
                ? "" : "\(authKeys.source == nil ? "" : ", ")\(authKeys.added.count) from keyrings"
            lines.append(("auth keys", extent, (authKeys.source?.name ?? "") + added))
        }
        for service in services {
            var extent = "version \(service.version)"
            if service.kind.service == StorePrefix.keyValues {
                extent = diskKeyExtent
            }
            lines.append((service.title, extent, service.source))
        }
        return lines
    }

    /// The losses, most serious first.
    package var losses: [RescueLoss] {
        lostMaps + unseenMaps + missingPGs + splitLosses + lostEpochs + lockedDisks + corruptConfiguration
            + corruptServices
            + missingConfiguration
            + filesystems.losses + missingKeys + differingKeys + doubtfulMonitorKey + refusedKeys + passedOver
            + staleParts
            + unusedSources
            + inconsistencies + missingRest
    }

    private var lostMaps: [RescueLoss] {
        guard mayLackMaps else { return [] }
        return [
            RescueLoss(
                what: "perhaps OSD maps after \(osdMap.epoch) (\(osdMap.modified.toTheSecond))",
                meaning:
                    "parts of a store are lost, and not all OSDs were read. OSDs delete every pool that the monitors do not "
                    + "know: collect the maps of all OSDs")
        ]
    }

    /// Reports the OSDs that were not read, because they may have newer maps.
    private var unseenMaps: [RescueLoss] {
        let unread = unreadOSDs.filter { !keptOutOSDs.contains($0) }
        guard !unread.isEmpty else { return [] }
        let names = unread.prefix(20).map { "osd.\($0)" }.joined(separator: ", ")
        return [
            RescueLoss(
                what:
                    "any maps that \(names)\(unread.count > 20 ? ", …" : "") may have seen after \(osdMap.modified.toTheSecond)",
                meaning:
                    "their maps were not collected. OSDs delete every pool that the monitors do not know: collect the maps "
                    + "of these OSDs, or make sure that they have seen no other pool or snapshot"
            )
        ]
    }

    /// Reports the data that is only on OSDs that were not read, or that are kept out.
    private var missingPGs: [RescueLoss] {
        guard !lastHolders.missing.isEmpty else { return [] }
        let pools = lastHolders.missing.sorted { $0.key < $1.key }.map { number, count in
            "\(osdMap.poolNames[number] ?? "\(number)") (\(count) of \(osdMap.pools[number]?.pgNum ?? 0) PGs)"
        }
        let osds = lastHolders.holders.sorted().map { "osd.\($0)" }
        return [
            RescueLoss(
                what:
                    "objects of \(pools.joined(separator: ", ")): their newest copies are only on \(osds.joined(separator: ", "))",
                meaning: lastHolders.holders.isDisjoint(with: keptOutOSDs)
                    ? "the objects are readable once these OSDs run; data that was only on a dead disk is lost"
                    : "the objects are unreadable while these OSDs are kept out. Do not wipe them, and see \(Self.keepOutManual)",
                commands: ["ceph pg ls down", "ceph pg ls stale"])
        ]
    }

    private static let adviceOnOpenDisks =
        "Do not reboot their hosts: an OSD whose disk is already unlocked runs without the key. When the cluster is "
        + "healthy, replace these OSDs one by one"

    private var lockedDisks: [RescueLoss] {
        let locked = lockedOSDs
        guard !locked.isEmpty else { return [] }
        return [
            RescueLoss(
                what: "the disk keys of \(locked.joined(separator: ", ")) (config-key dm-crypt/…)",
                meaning:
                    "once closed, these disks cannot be unlocked again. \(Self.adviceOnOpenDisks)")
        ]
    }

    private func has(_ service: String) -> Bool { services.contains { $0.kind.service == service } }

    /// Whether the options and config-keys were found.
    package var hasConfiguration: Bool { has(StorePrefix.keyValues) }

    /// Whether an old monmap was found. Otherwise the names of the lost monitors are unknown.
    package var hasOldMonMap: Bool { monMapSource != nil }

    /// Whether a host may have a monitor that ``formerMonitors`` does not name. An OSD's map names no monitors, and a member
    /// that has moved leaves a monitor of the same name behind.
    package var mayHaveUnknownMonitors: Bool {
        !hasOldMonMap || hasNewAddress || !inputs.leftOut.isEmpty || !inputs.otherOSDs.isEmpty
    }

    private var missingConfiguration: [RescueLoss] {
        guard !hasConfiguration else { return [] }
        return [
            RescueLoss(
                what: "the disk keys of encrypted OSDs (config-key dm-crypt/…)",
                meaning:
                    "without encryption, nothing is lost. Encrypted disks cannot be unlocked again once closed. \(Self.adviceOnOpenDisks)"
            ),
            RescueLoss(
                what: "the configuration (`ceph config`) and all other config-keys",
                meaning:
                    "every option is back at its default, and manager modules have lost their settings, such as the "
                    + "dashboard's users and cephadm's hosts and services"),
            RescueLoss(
                what: "the setting for insecure global_id reclaim",
                meaning:
                    "swift-ceph-mon forbids insecure reclaim when it starts, but ceph-mon allows it again. Forbid it unless clients "
                    + "are older than 14.2.20, 15.2.11 or 16.2.1",
                commands: ["ceph config set mon auth_allow_insecure_global_id_reclaim false"]),
        ]
    }

    /// The unreadable parts of the configuration's source store that may have held config-keys.
    private var configurationGaps: (source: StoreSource, gaps: [StoreGap])? {
        guard let service = services.first(where: { $0.kind.service == StorePrefix.keyValues }),
            let source = inputs.old.first(where: { $0.name == service.source })
        else { return nil }
        let gaps = source.gaps.filter(\.mayHideConfigKeys)
        return gaps.isEmpty ? nil : (source, gaps)
    }

    var mayLackConfiguration: Bool { configurationGaps != nil }

    private var corruptConfiguration: [RescueLoss] {
        guard let (source, gaps) = configurationGaps else { return [] }
        let filled = filledKeys
        let isAnywhere = gaps.contains { $0.keys.isEmpty && $0.after == nil && $0.before == nil }
        let locations = isAnywhere ? "" : " \(gaps.map(\.location).joined(separator: ", "))"
        return [
            RescueLoss(
                what: "perhaps some config-keys\(locations), including keys of encrypted disks",
                meaning:
                    "\(isAnywhere ? "parts" : "that part") of \(source.name) may be lost: do not reboot hosts with encrypted "
                    + "OSDs before `ceph config-key ls` shows dm-crypt/osd/…/luks for each"
                    + (filled.isEmpty
                        ? ""
                        : "; from older stores, and possibly removed since: \(filled.joined(separator: ", "))"),
                commands: ["ceph config dump", "ceph config-key ls"])
        ]
    }

    /// Reports the services whose next version may be in an unreadable part.
    private var corruptServices: [RescueLoss] {
        var lacking: [(title: String, source: String, command: String)] = []
        if let source = authKeys.source,
            source.mayHide(StoreKey(StorePrefix.auth, "\(authKeys.version &+ 1)"))
        {
            lacking.append(("auth keys", source.name, "ceph auth ls"))
        }
        for (service, command) in [
            (StorePrefix.mdsMap, "ceph fs ls"), (StorePrefix.mgr, "ceph mgr module ls"),
        ] {
            guard let found = services.first(where: { $0.kind.service == service }),
                let source = inputs.old.first(where: { $0.name == found.source }),
                source.mayHide(StoreKey(service, "\(found.version &+ 1)"))
            else { continue }
            lacking.append((found.title, source.name, command))
        }
        guard !lacking.isEmpty else { return [] }
        return [
            RescueLoss(
                what: "perhaps the latest changes to \(lacking.map(\.title).joined(separator: ", "))",
                meaning:
                    "parts of \(Set(lacking.map(\.source)).sorted().joined(separator: ", ")) may be lost: check "
                    + "whether recent changes are missing",
                commands: lacking.map(\.command))
        ]
    }

    private var inconsistencies: [RescueLoss] {
        brokenReferences.map {
            RescueLoss(
                what: "\($0.location): \($0.sentence)",
                meaning: "the sources disagree, or the cluster already had this fault")
        }
    }

    /// `auth import` refuses a keyring without capabilities, and `auth add` refuses capabilities next to a keyring that has some.
    private static let addKeyCommands = [
        "ceph auth add client.NAME -i KEYRING", "ceph auth caps client.NAME mon 'CAPS' osd 'CAPS'",
    ]

    private var missingKeys: [RescueLoss] {
        var losses: [RescueLoss] = []
        let osds = osdMap.osdNumbers.filter { osd in
            osdMap.exists(osd) && !osdMap.state(of: osd).contains(.destroyed) && !keptOutOSDs.contains(osd)
                && authKeys.state.keys.secrets[AuthEntityName(.osd, "\(osd)")] == nil
        }
        if !osds.isEmpty {
            let names =
                osds.prefix(20).map { "osd.\($0)" }.joined(separator: ", ") + (osds.count > 20 ? ", …" : "")
            losses.append(
                RescueLoss(
                    what: "the keys of \(names)",
                    meaning:
                        "these OSDs cannot authenticate: pass their data directories too (to rescue, with --keyrings), or add each key",
                    commands: [
                        "ceph auth add osd.N -i /var/lib/ceph/osd/ceph-N/keyring",
                        "ceph auth caps osd.N mon 'allow profile osd' mgr 'allow profile osd' osd 'allow *'",
                    ]))
        }
        if authKeys.source == nil {
            losses.append(
                RescueLoss(
                    what: "the keys of clients whose keyrings were not given",
                    meaning: "add each client's key with the capabilities that it needs, or create new keys",
                    commands: Self.addKeyCommands))
        }
        if !authKeys.guessed.isEmpty {
            losses.append(
                RescueLoss(
                    what:
                        "the capabilities of \(authKeys.guessed.map(\.description).joined(separator: ", "))",
                    meaning: "they were given the default capabilities for their type"))
        }
        if !authKeys.leftOut.isEmpty {
            losses.append(
                RescueLoss(
                    what: "\(authKeys.leftOut.map(\.description).joined(separator: ", ")): in keyrings only",
                    meaning:
                        "they are not in the newest auth database, their keyrings disagree, their capabilities are unknown, or their type is too new for this cluster. Add those that are in use",
                    commands: Self.addKeyCommands))
        }
        return losses
    }

    private var refusedKeys: [RescueLoss] {
        guard let lockout = monMap.ciphers.lockout(of: KeyRing(authKeys.state.keys).withoutEmptyKeys) else {
            return []
        }
        return [
            RescueLoss(
                what: "the use of weak keys",
                meaning: "the monmap \(lockout). If such clients must connect, allow their type",
                commands: ["ceph mon set auth_allowed_ciphers aes,aes256k"])
        ]
    }

    private var doubtfulMonitorKey: [RescueLoss] {
        monitorKeyChoice.remark.map { [RescueLoss(what: "the key of mon.", meaning: $0)] } ?? []
    }

    private var differingKeys: [RescueLoss] {
        var losses: [RescueLoss] = []
        if !authKeys.replaced.isEmpty {
            losses.append(
                RescueLoss(
                    what: "the old keys of \(authKeys.replaced.map(\.description).joined(separator: ", "))",
                    meaning: "their keyrings have newer keys, which take precedence"))
        }
        let unused = authKeys.disputed.flatMap { name in
            let files =
                authKeys.copies[name]?.files(differingFrom: authKeys.state.keys.secrets[name]?.key) ?? []
            return files.map { "\(name) in \($0)" }
        }
        if !unused.isEmpty {
            losses.append(
                RescueLoss(
                    what: "other keys of \(unused.joined(separator: ", "))",
                    meaning:
                        "they differ from the new store, and will not work. To use one of those, give it the caps lines that "
                        + "`ceph auth get` shows, and run `ceph -n mon. -k DATA_DIRECTORY/keyring auth import -i KEYRING`"
                ))
        }
        return losses + unconfirmedAdministrator
    }

    private var unconfirmedAdministrator: [RescueLoss] {
        let name = AuthEntityName(.client, "admin")
        guard authKeys.added.contains(name), let copy = authKeys.copies[name]?.chosen, !copy.isConfirmed
        else { return [] }
        return [
            RescueLoss(
                what: "the record of \(name)",
                meaning:
                    "its key comes from \(copy.file). If that key is revoked or another cluster's, pass the right keyring as an argument"
            )
        ]
    }

    /// Most changes leave no trace on OSDs, so no source can prove that it has the last commit.
    private var staleParts: [RescueLoss] {
        inputs.old.filter { source in
            source === authKeys.source || services.contains { $0.source == source.name }
        }.map { source in
            let time = StoreProfile(source).lastChange.map { "\($0.toTheSecond) UTC" } ?? "its last commit"
            let parts = findings.dropFirst().filter {
                $0.source == source.name || $0.source.hasPrefix(source.name + ", ")
            }.map(\.part)
            let hasFilesystems = !filesystems.map.filesystems.isEmpty && parts.contains("file systems")
            return RescueLoss(
                what: "changes after \(time) to the state taken from \(source.name)",
                meaning: (isOld(source)
                    ? "another source has newer OSD maps than that store, so"
                    : "if monitors ran after that time,")
                    + " check \(parts.joined(separator: ", "))"
                    + (hasFilesystems
                        ? ". If max_mds has changed since, start no MDS, and follow Ceph's 'CephFS disaster recovery'"
                        : ""))
        }
    }

    private var missingRest: [RescueLoss] {
        var losses = suspendedStretchMode.map { [$0.loss] } ?? []
        if !has(StorePrefix.mgr) {
            losses.append(
                RescueLoss(
                    what: "the list of enabled manager modules",
                    meaning: "the default modules are enabled; enable the others again",
                    commands: ["ceph mgr module ls", "ceph mgr module enable NAME"]))
        }
        losses += assumedVersion + deducedCiphers
        if !has(StorePrefix.log) {
            losses.append(
                RescueLoss(what: "the cluster log", meaning: "it starts empty; no data depends on it"))
        }
        return losses
    }

    private var assumedVersion: [RescueLoss] {
        guard let cipherAssumption else { return [] }
        return [
            RescueLoss(
                what: "the version of Ceph",
                meaning:
                    "taken to be at least 19.2.6 or 20.2.4, because \(cipherAssumption). An older ceph-mon can never open the new "
                    + "store. If the cluster is older, run this again with exactly its own keyrings")
        ]
    }

    /// Reports the cipher settings that had to be guessed. Since 20.2 they are stored in the monmap.
    private var deducedCiphers: [RescueLoss] {
        guard monMapSource == nil, monMap.minMonRelease >= .tentacle || monMap.hasCiphers else { return [] }
        guard monMap.ciphers.service.isSecure else {
            return [
                RescueLoss(
                    what: "the cipher for service tickets",
                    meaning:
                        "set to AES-128, like the daemons' keys. Switch once all daemons support AES-256 (20.2.4 and later)",
                    commands: [
                        "ceph mon feature set cephx_auth_aes256k --yes-i-really-mean-it",
                        "ceph mon set auth_service_cipher aes256k",
                    ])
            ]
        }
        let weak = authKeys.state.keys.secrets.filter { $0.value.key.kind == .aes }.keys.map(\.description)
        guard weak.isEmpty else {
            return [
                RescueLoss(
                    what: "the list of allowed client ciphers",
                    meaning:
                        "AES-128 is allowed too: \(weak.sorted().joined(separator: ", ")) \(weak.count == 1 ? "has such a key" : "have such keys")"
                )
            ]
        }
        return [
            RescueLoss(
                what: "the list of allowed client ciphers",
                meaning:
                    "only aes256k is allowed, because no recovered client or daemon has an aes key. If older clients have aes keys, allow those too with "
                    + "'ceph mon set auth_allowed_ciphers aes,aes256k'")
        ]
    }
}
