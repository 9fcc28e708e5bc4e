import CephCluster
import CephCommon
import CephEncoding
import ClusterFounding
import MonitorStore
import StoreContents
import ToolAdvice

extension StoreChecker {
    private static let rebuildAgain: Advice = "run `\(ToolCommand.rebuild)` again, with the same arguments"

    /// Says what the first start makes of a rebuilt store, which cannot be undone.
    mutating func checkRebuiltStore() throws {
        // The other checks report the values that cannot be read.
        guard let map = try? reader.monMapOfRebuild()?.resolved(in: reader),
            let keys = try? ClusterFacts(in: reader).keys
        else { return }
        let allowed = map.ciphers.allowed.map(\.description).joined(separator: " and ")
        let ciphers = map.hasCiphers ? "allows \(allowed)" : "creates aes"
        list.add(
            .warning, StoreKey.initialMonMap,
            "the store was rebuilt, and has had no quorum yet; it starts at release \(map.encodingLevel), or at that of a "
                + "newer installed Ceph, and \(ciphers) keys",
            fix: .advice("start each monitor (\(map.nameList)) on a copy of this store"))

        if let lockout = map.ciphers.lockout(of: keys) {
            list.add(
                .warning, StorePrefix.auth, "the monmap \(lockout)",
                fix: .advice("to admit them, \(Self.rebuildAgain)"))
        }
        let portless = map.monitors.first {
            $0.value.publicAddresses.addresses.contains { $0.socket.port == 0 }
        }
        if let portless {
            list.add(
                .error, StoreKey.initialMonMap,
                "mon.\(portless.key) has an address without a port, which nobody can reach",
                fix: .advice(Self.rebuildAgain))
        }
    }
}
