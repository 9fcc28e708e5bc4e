import Foundation
import NIOCore

/// A cluster's maps, keys and options, without the values that differ between any two clusters.
struct ComparedState {
    /// The commands whose output makes up the state.
    static let commands = [
        "osd dump", "osd crush dump", "fs dump", "auth ls", "config dump", "config-key dump",
    ]

    /// Timestamps, secrets, derived scores and epochs. The monitors divide the same changes into different epochs.
    private static let ignored: Set<String> = [
        "epoch", "created", "modified", "btime", "create_time", "stamp", "last_change", "last_up_change",
        "last_in_change", "last_force_op_resend", "last_force_op_resend_prenautilus",
        "last_force_op_resend_preluminous", "crush_version", "snap_epoch", "last_clean_begin",
        "last_clean_end",
        "up_from", "up_thru", "down_at", "lost_at", "down_stamp", "dead_epoch", "laggy_probability",
        "laggy_interval", "last_failure", "last_failure_osd_epoch", "key", "pending_key", "new_removed_snaps",
        "read_balance",
    ]

    private var outputs: [String: ByteBuffer] = [:]
    /// For each command, the values by path, such as `.pools[0].size`.
    private var values: [String: [String: String]] = [:]

    mutating func update(_ command: String, with output: ByteBuffer) throws {
        guard outputs[command] != output else { return }
        outputs[command] = output
        var found: [String: String] = [:]
        Self.flatten(try JSONSerialization.jsonObject(with: Data(output.readableBytesView)), "", into: &found)
        values[command] = found
    }

    /// Describes each value that differs from that of ceph-mon.
    func differences(from ceph: ComparedState) -> [String] {
        Self.commands.flatMap { command -> [String] in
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
            // The value of a blocklist entry is its expiry time.
            found[path] = path.contains("blocklist.") ? "listed" : "\(value)"
        }
    }
}
