import CephEncoding
import Foundation
import NIOCore

/// A cluster's maps, keys and options, without the values that differ between any two clusters.
struct ComparedState {
    /// The commands whose output makes up the state.
    let queries: [(command: String, json: String)]

    /// Timestamps, secrets, derived scores and epochs. The monitors divide the same changes into different epochs.
    private static let ignored: Set<String> = [
        "epoch", "created", "modified", "btime", "create_time", "stamp", "last_change", "last_up_change",
        "last_in_change", "last_force_op_resend", "last_force_op_resend_prenautilus",
        "last_force_op_resend_preluminous", "crush_version", "snap_epoch", "last_clean_begin",
        "last_clean_end",
        "up_from", "up_thru", "down_at", "lost_at", "down_stamp", "dead_epoch", "laggy_probability",
        "laggy_interval", "last_failure", "last_failure_osd_epoch", "key", "pending_key", "new_removed_snaps",
        "read_balance", "ready_epoch", "incarnation", "active_change", "qdb_cluster", "GW-epoch",
        "rebalance_ana_group", "beacon_diff_enabled",
    ]

    private var outputs: [String: ByteBuffer] = [:]
    /// For each command, the values by path, such as `.pools[0].size`.
    private var values: [String: [String: String]] = [:]

    init(release: CephRelease) {
        let commands = [
            "osd dump", "osd crush dump", "fs dump", "mgr dump", "health", "auth ls", "config dump",
            "config-key dump",
        ]
        let gateways = (
            "nvme-gw show", #"{"prefix":"nvme-gw show","pool":"rbd","group":"g","format":"json"}"#
        )
        queries =
            commands.map { ($0, #"{"prefix":"\#($0)","format":"json"}"#) }
            + (release >= .tentacle ? [gateways] : [])
    }

    /// The values of a command's output whose paths end with a suffix.
    func values(of command: String, endingWith suffix: String) -> [String] {
        (values[command] ?? [:]).filter { $0.key.hasSuffix(suffix) }.map(\.value)
    }

    func hasSameFSMap(as other: ComparedState) -> Bool { outputs["fs dump"] == other.outputs["fs dump"] }

    func hasSameValues(as other: ComparedState) -> Bool { values == other.values }

    mutating func update(_ command: String, with output: ByteBuffer) throws {
        guard outputs[command] != output else { return }
        outputs[command] = output
        var found: [String: String] = [:]
        Self.flatten(try JSONSerialization.jsonObject(with: Data(output.readableBytesView)), "", into: &found)
        // The other health checks depend on the host and on the clock.
        values[command] =
            command != "health"
            ? found : found.filter { $0.key.hasPrefix(".checks.MDS_") || $0.key.hasPrefix(".checks.FS_") }
    }

    /// Describes each value that differs from that of ceph-mon.
    func differences(from ceph: ComparedState) -> [String] {
        queries.map(\.command).flatMap { command -> [String] in
            let (own, other) = (values[command] ?? [:], ceph.values[command] ?? [:])
            guard own != other else { return [] }
            return Set(own.keys).union(other.keys).filter { own[$0] != other[$0] }.sorted().map {
                "\(command)\($0) is \(own[$0] ?? "missing"), not \(other[$0] ?? "missing")"
            }
        }
    }

    private static func flatten(_ value: Any, _ path: String, into found: inout [String: String]) {
        if let object = value as? [String: Any] {
            // The configuration history contains timestamps.
            for (name, member) in object where !ignored.contains(name) && !name.hasPrefix("config-history/") {
                flatten(member, "\(path).\(name)", into: &found)
            }
        } else if let list = value as? [Any] {
            for (index, item) in list.enumerated() { flatten(item, "\(path)[\(index)]", into: &found) }
        } else {
            // These values are times, except that ceph-mon may not commit at once that a gateway has lost its listeners.
            let isMasked =
                path.contains("blocklist.")
                || [".laggy_since", ".num-listeners"].contains(where: path.hasSuffix)
            found[path] = isMasked ? "set" : "\(value)"
        }
    }
}
