import CephCommon
import Monitor
import MonitorServices
import StoreModel
import ToolAdvice

/// Explains the size of a store: what holds the oldest version of each service, and why the store is larger than a healthy one.
///
/// The limits come from a monitor that loads the store, so they include the options of the cluster's configuration database.
/// A store does not have the options of a `ceph.conf`.
package struct GrowthReport {
    package private(set) var reasons: [GrowthReason] = []
    package private(set) var services: [ServiceVersions] = []
    /// The reason why ``services`` is empty, if no monitor can load the store.
    package private(set) var loadFailure: String?

    /// - Parameters:
    ///   - onDisk: the size of the database's files; nil to ignore overwritten values and compression.
    ///   - monitorName: the monitor that owns the store; nil for the first one in the monmap.
    package init(
        _ reader: any KeyValueReader, _ usage: StoreUsage, onDisk: UInt64?, monitorName: String? = nil
    ) {
        do {
            try addServices(of: Monitor.tryStart(on: reader, name: monitorName), usage)
        } catch {
            loadFailure = "\(error)"
        }
        addContents(of: reader, usage)
        if let onDisk { account(forFilesOf: onDisk, reader, usage) }
    }

    private mutating func addServices(of monitor: Monitor, _ usage: StoreUsage) throws {
        for retention in try monitor.retentions() {
            var service = ServiceVersions(retention, usage[retention.name])
            if retention.name == StorePrefix.osdMap, retention.isTrimDue {
                let hold = OSDMapHold(monitor, retention)
                service.holder = hold.holder
                if let reason = hold.reason(freeing: service.unneededBytes) { reasons.append(reason) }
            }
            if let reason = service.raisedLimit(usage[retention.name]) { reasons.append(reason) }
            services.append(service)
        }
    }

    private mutating func addContents(of reader: any KeyValueReader, _ usage: StoreUsage) {
        lazy var paxos = PaxosLogContents(reader)
        let flood = LogFlood(in: reader, usage)?.reason(paxosCopies: paxos.logBytes)
        let keys = LargeConfigKeys.reason(in: reader, usage)
        let changes = PaxosLogContents.isLarge(usage) ? paxos.reason(usage, hasFlood: flood != nil) : nil
        reasons += [flood, keys, changes].compactMap(\.self)
    }

    private mutating func account(forFilesOf size: UInt64, _ reader: any KeyValueReader, _ usage: StoreUsage)
    {
        let live = usage.bytes
        if size < live {
            for index in reasons.indices {
                guard let prefix = reasons[index].prefix else { continue }
                reasons[index].diskShare =
                    Self.diskShare(of: usage[prefix], in: reader) ?? Double(size) / Double(live)
            }
        } else if size - live > max(live / 4, 8 << 20) {
            reasons.insert(Self.deadSpace(size - live, of: size), at: 0)
        }
    }

    /// How much compression has left of a prefix; nil if its data is not in tables.
    private static func diskShare(of prefix: StoreUsage.Prefix, in reader: any KeyValueReader) -> Double? {
        let range = StoreKey.range(of: prefix.name)
        guard let size = try? reader.approximateSize(from: range.from, to: range.to), size > 0 else {
            return nil
        }
        return min(1, Double(size) / Double(max(prefix.bytes, 1)))
    }

    private static func deadSpace(_ dead: UInt64, of size: UInt64) -> GrowthReason {
        GrowthReason(
            sentence:
                "\(CephUnits.bytes(dead)) of \(CephUnits.bytes(size)) is reclaimable: overwritten and deleted values",
            advice:
                "stop the monitor and run `\(ToolCommand.compact)`, or run `ceph tell mon.NAME compact`",
            freedBytes: dead, prefix: nil)
    }
}
