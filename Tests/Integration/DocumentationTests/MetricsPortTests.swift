import Foundation
import TestSupport
import Testing

/// The manager's Prometheus module listens on port 9283, usually on a monitor's host.
@Suite struct MetricsPortTests {
    @Test(arguments: [
        "docs/operating/monitoring.md", "deploy/container/healthcheck", "deploy/container/kubernetes.yaml",
        "deploy/monitoring/prometheus-rules.yaml",
        "Sources/Monitor/MonitorDaemon/Start/StartSteps.swift",
    ])
    func `example addresses avoid the manager's port`(_ path: String) throws {
        let text = try String(contentsOf: Repository.root.appendingPathComponent(path), encoding: .utf8)
        let ports = text.matches(of: /\d+\.\d+\.\d+\.\d+:(9\d{3})/).map(\.1)
        #expect(Set(ports) == ["9293"])
    }
}
