import CephCluster
import CephCommon
import ConsensusTypes
import MonitorServices
import ToolAdvice

/// The stored versions of one service or of Paxos, and what keeps the oldest of them.
package struct ServiceVersions: Sendable {
    private let retention: VersionRetention
    /// The size of the versions that a trim could erase, before compression.
    package let unneededBytes: UInt64
    /// Completes "the oldest version is kept by …".
    package var holder: String

    package var name: String { retention.name }
    package var count: UInt64 { retention.last - max(retention.first, 1) + 1 }

    init(_ retention: VersionRetention, _ usage: StoreUsage.Prefix) {
        self.retention = retention
        unneededBytes = usage.bytes(ofVersions: retention.unneeded)
        holder = Self.holder(of: retention)
    }

    private static func holder(of retention: VersionRetention) -> String {
        guard let kept = retention.kept else { return "the rule that this service is never trimmed" }
        if retention.isTrimDue { return "nothing: a trim is due" }
        if !retention.unneeded.isEmpty {
            let option = retention.name == StorePrefix.paxos ? "paxos_trim_min" : "paxos_service_trim_min"
            return
                "\(option): a trim waits for \(retention.smallestTrim) old versions, and has \(retention.target - retention.first)"
        }
        if kept.oldest(upTo: retention.last) > max(retention.first, 1) {
            return "the latest full version, \(retention.target), from which a monitor starts"
        }
        return kept.option.map { "\($0.rawValue) = \(kept.count)" } ?? "a limit of \(kept.count) versions"
    }

    /// Reports an option that keeps many more versions than its default would.
    func raisedLimit(_ usage: StoreUsage.Prefix) -> GrowthReason? {
        guard let kept = retention.kept, let option = kept.option else { return nil }
        let usual = KeptVersions(option, in: MonitorOptions())
        let start = max(retention.first, retention.target)
        let end = usual.oldest(upTo: retention.last)
        guard kept.count > usual.count, end > start, end - start >= retention.smallestTrim else { return nil }
        let condition = name == StorePrefix.osdMap ? "; the monitors then trim while all PGs are clean" : ""
        return GrowthReason(
            sentence:
                "\(name) has \(count) versions, because \(option.rawValue) is \(kept.count) instead of \(usual.count)",
            advice: "find the option in `ceph config dump`, and remove it with `ceph config rm`\(condition)",
            freedBytes: usage.bytes(ofVersions: start..<end), prefix: name)
    }
}
