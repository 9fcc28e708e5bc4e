import Foundation

/// Runs swift-ceph-mon on an existing store, after changing its monmap to free ports.
package final class OwnMonitor {
    private let process: Process
    package let configuration: String

    package static func start(on store: String, in directory: TemporaryDirectory) throws -> OwnMonitor? {
        // `CephMonitor` changes the monmap's addresses. It is stopped before swift-ceph-mon starts.
        let original = try CephMonitor(dataDirectory: store)
        original.stop()
        return try OwnMonitor(
            ClusterHarness(in: directory, fsid: original.fsid, addresses: [original.address], store: store))
    }

    /// Starts mon.a.
    package init(_ harness: ClusterHarness) throws {
        configuration = harness.configuration
        process = try harness.start([Program.built("swift-ceph-mon")], id: "a", label: "own")
    }

    deinit { stop() }

    package func ceph(_ arguments: String...) throws -> ProgramResult {
        try CephMonitor.runCeph(configuration, arguments)
    }

    package func stop() {
        guard process.isRunning else { return }
        process.end()
    }
}
