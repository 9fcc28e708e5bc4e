import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import Foundation
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import TestSupport

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// The store of a real 16.2.15 monitor (Tests/Fixtures/monitor) without old map versions, and that monitor's
/// replies in the same state.
enum RecordedStore {
    private static let directory = Repository.tests
        .appendingPathComponent("Fixtures/monitor")

    /// The time at which the replies were recorded.
    static let recorded = UTime(seconds: 1_795_247_240)

    /// A leader on a copy of the store, with the same quorum age as the real monitor.
    static func monitor() throws -> Monitor {
        let data = try Data(contentsOf: directory.appendingPathComponent("pacific-rich.transaction"))
        let environment = TestEnvironment()
        environment.now = recorded
        try environment.memory.apply(try StoreTransaction.decode(from: ByteBuffer(bytes: data)))
        // Use the recorded monitor's host metadata.
        let key = StoreKey("monitor_store", "last_metadata")
        let metadata = try MonitorMetadata.decode(from: environment.memory.value(of: key) ?? ByteBuffer())
        environment.hostMetadata = metadata.monitors[0] ?? DaemonMetadata()
        // swift-ceph-mon would otherwise add its program name to the metadata.
        let monitor = try TestEnvironment.start(
            environment, program: MonitorProgram.cephMon(.pacific))
        // The recorded monitor had not been restarted.
        monitor.member.elector.epoch = 3
        environment.monotonicTime = monitor.quorumSince + .seconds(2571)
        return monitor
    }

    /// The recorded output of `ceph`, in which JSON starts with an empty line; nil if it was not recorded.
    static func answer(_ name: String) throws -> String? {
        let file = directory.appendingPathComponent("answers/\(name)")
        guard FileManager.default.fileExists(atPath: file.path) else { return nil }
        let data = try Data(contentsOf: file)
        let text = String(decoding: data, as: UTF8.self)
        return name.hasSuffix(".json") ? String(text.dropFirst()) : text
    }
}
