import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreHistory

/// A harmful change or condition in a cluster.
struct Alert: Codable, Equatable, Sendable {
    enum Kind: String, Codable, CaseIterable, Sendable {
        case poolRemoved = "pool_removed"
        case monitorRemoved = "monitor_removed"
        case keyAllowsAll = "key_allows_all"
        case minSize = "min_size_1"
        case flag = "flag_set"
        case monitorDown = "monitor_down"
        case mapGrows = "map_grows"
        case healthError = "health_error"
        case noQuorum = "no_quorum"
        case archiveUnwritable = "archive_unwritable"
    }

    var kind: Kind
    /// The affected object: a pool name, a flag or a health check code.
    var subject: String
    /// The message for the operator.
    var text: String

    /// Identifies the alert across evaluations.
    var id: String { "\(kind.rawValue) \(subject)" }
}

/// The rules that derive alerts from a cluster's state and its changes.
enum AlertRules {
    /// More untrimmed epochs than this raise an alert. Healthy monitors keep about 500.
    private static let maxEpochs: UInt64 = 5000
    /// Maps up to this size raise no alert when they double.
    private static let smallMap = 256 << 10
    private static let lastingFlags: OSDMapFlags = [
        .pauseRead, .pauseWrite, .pauseRecovery, .noUp, .noDown, .noOut, .noIn, .noBackfill, .noRebalance,
        .noRecover, .noScrub, .noDeepScrub, .noSnapTrim,
    ]

    /// The alerts for conditions that hold in a state.
    /// - Parameter mapSizeBefore: the size of the OSD map up to a week ago.
    static func conditions(_ snapshot: ClusterSnapshot, mapSizeBefore: Int) -> [Alert] {
        var alerts = poolConditions(snapshot.osdMap) + healthConditions(snapshot.health)
        for (flag, name) in OSDMapFlags.named
        where lastingFlags.contains(flag) && snapshot.osdMap.flags.contains(flag) {
            alerts.append(Alert(kind: .flag, subject: name, text: "the flag \(name) has been set for a day"))
        }
        let size = snapshot.osdMapSize
        if size > smallMap, mapSizeBefore > 0, size / 2 >= mapSizeBefore {
            alerts.append(
                Alert(
                    kind: .mapGrows, subject: "size",
                    text: "the OSD map has grown from \(CephUnits.bytes(UInt64(mapSizeBefore))) to "
                        + "\(CephUnits.bytes(UInt64(size))) within a week; every daemon and client has to load it"
                ))
        }
        let epochs = UInt64(snapshot.osdMap.epoch) - min(snapshot.oldestEpoch, UInt64(snapshot.osdMap.epoch))
        if snapshot.oldestEpoch > 0, epochs > maxEpochs {
            alerts.append(
                Alert(
                    kind: .mapGrows, subject: "epochs",
                    text:
                        "the monitors keep more than \(maxEpochs) OSD maps and their stores are growing; "
                        + "they cannot trim maps until all PGs are clean"))
        }
        return alerts
    }

    /// How long a condition must hold before its alert fires, in seconds.
    static func delay(of kind: Alert.Kind) -> Double { kind == .flag ? 86400 : 0 }

    private static func poolConditions(_ map: OSDMap) -> [Alert] {
        map.pools.filter { $0.value.isReplicated && $0.value.minSize == 1 }.map { number, pool in
            let name = map.poolNames[number] ?? "\(number)"
            return Alert(
                kind: .minSize, subject: name,
                text: pool.size == 1
                    ? "pool '\(name)' has size 1: any disk failure loses data"
                    : "pool '\(name)' has min_size 1: it accepts writes with a single copy")
        }
    }

    private static func healthConditions(_ checks: CephMap<String, HealthCheck>) -> [Alert] {
        var alerts: [Alert] = []
        for (code, check) in checks {
            if code == "MON_DOWN" {
                // `mon.c (rank 2) addr … is down (out of quorum)`
                let names = check.detail.filter { $0.hasPrefix("mon.") }.map {
                    String($0.prefix { $0 != " " })
                }
                for name in names {
                    alerts.append(
                        Alert(kind: .monitorDown, subject: name, text: "\(name) is not in the quorum"))
                }
                if !names.isEmpty { continue }
                alerts.append(Alert(kind: .monitorDown, subject: "monitors", text: check.summary))
            } else if check.severity == .error {
                alerts.append(Alert(kind: .healthError, subject: code, text: "\(check.summary) (\(code))"))
            }
        }
        return alerts
    }

    /// The alerts for changes between two states.
    static func changes(from old: ClusterSnapshot, to new: ClusterSnapshot) -> [Alert] {
        var alerts: [Alert] = []
        if old.osdMap.epoch != new.osdMap.epoch {
            for (number, _) in old.osdMap.pools where !new.osdMap.pools.contains(number) {
                let name = old.osdMap.poolNames[number] ?? "\(number)"
                alerts.append(Alert(kind: .poolRemoved, subject: name, text: "pool '\(name)' was removed"))
            }
        }
        if old.monMap.epoch != new.monMap.epoch {
            let addresses = new.monMap.monitors.values.map(\.publicAddresses)
            for (name, info) in old.monMap.monitors
            where !new.monMap.monitors.contains(name) && !addresses.contains(info.publicAddresses) {
                alerts.append(
                    Alert(
                        kind: .monitorRemoved, subject: "mon.\(name)",
                        text: "mon.\(name) was removed from the cluster"))
            }
        }
        if old.keys.keys.version != new.keys.keys.version {
            for (name, auth) in new.keys.keys.secrets where old.keys.keys.secrets[name]?.caps != auth.caps {
                let services = allowsAll(name, auth)
                guard !services.isEmpty,
                    old.keys.keys.secrets[name].map({ allowsAll(name, $0) != services }) ?? true
                else { continue }
                alerts.append(
                    Alert(
                        kind: .keyAllowsAll, subject: "\(name)",
                        text:
                            "\(name) now has full access ('allow *' for \(services.joined(separator: ", ")))"
                    ))
            }
        }
        return alerts
    }

    /// The services for which a key has `allow *`. Daemons normally have that for all but the monitors.
    private static func allowsAll(_ name: AuthEntityName, _ auth: EntityAuth) -> [String] {
        auth.capTexts.filter { $0.text == "allow *" && (name.type == .client || $0.service == "mon") }
            .map(\.service)
    }

    /// The command that caused an alert, if the audit log has one.
    static func cause(of alert: Alert, in commands: [LoggedCommand]) -> AlertState.Cause? {
        let (prefixes, argument): ([String], String?) =
            switch alert.kind {
            case .poolRemoved: (["osd pool rm", "osd pool delete"], alert.subject)
            case .monitorRemoved: (["mon rm", "mon remove"], String(alert.subject.dropFirst(4)))
            case .keyAllowsAll:
                (["auth add", "auth caps", "auth get-or-create", "auth get-or-create-key"], alert.subject)
            case .minSize: (["osd pool set", "osd pool create"], alert.subject)
            case .flag: (["osd set", "osd pause"], alert.subject.hasPrefix("pause") ? nil : alert.subject)
            case .monitorDown, .mapGrows, .healthError, .noQuorum, .archiveUnwritable: ([], nil)
            }
        let command = commands.last { command in
            guard prefixes.contains(command.prefix) else { return false }
            if command.prefix == "osd pool set", !["size", "min_size"].contains(command["var"]?.first) {
                return false
            }
            return argument.map { value in
                ["pool", "name", "entity", "key"].contains { command[$0] == [value] }
            } ?? true
        }
        return command.map { AlertState.Cause(who: $0.entity, from: $0.address, command: $0.prefix) }
    }
}
