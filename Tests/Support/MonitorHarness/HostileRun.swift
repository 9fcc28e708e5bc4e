import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorStore
import NIOCore
import StoreCheck
import TestClusters

/// Runs hostile requests against one in-process monitor. It then checks that the monitor still serves other clients,
/// that it restarts from its store, and that the store is consistent.
package struct HostileRun {
    package struct Fault: Error, CustomStringConvertible { package let description: String }

    /// The CPU time limit for one request and the work that it triggers.
    package static let longestTurn = Duration.seconds(1)

    private let environment: SteppedEnvironment
    private let monitor: Monitor
    private var connections: [AuthEntityName: ConnectionID] = [:]
    private var lastConnection: UInt64 = 0

    package init(on cluster: PreparedCluster) throws {
        environment = cluster.environment()
        monitor = try SteppedEnvironment.start(environment)
    }

    /// - Parameter willDo: called with each request before it is sent.
    /// - Throws: ``Fault`` for anything that hostile clients must not be able to do.
    package mutating func run(
        _ sequence: HostileSequence, willDo: (HostileStep) -> Void = { _ in }
    ) throws {
        defer { monitor.shutDown() }
        for step in sequence.steps {
            willDo(step)
            let began = CPUTime.ofThread
            try carryOut(step)
            let took = CPUTime.ofThread - began
            // A long pause triggers periodic work of its own, so the limit does not apply.
            if took > Self.longestTurn, step.pause < .seconds(10) {
                throw Fault(description: "a request took \(took): \(step)")
            }
        }
        try environment.advance(by: .seconds(5))
        try judge()
    }

    private mutating func carryOut(_ step: HostileStep) throws {
        let connection = try connect(step.client)
        guard let message = try? step.message() else { return }
        monitor.receive(MessageEnvelope(message, tid: 1, source: step.client.name), on: connection)
        try environment.advance(by: step.pause)
        for (answer, _) in environment.sent { _ = answer.body.encodedPayload(features: step.client.features) }
        environment.sent = []
        if let failure = environment.failure { throw Fault(description: "the monitor aborted: \(failure)") }
    }

    /// Returns the client's connection, reconnecting if the monitor has closed it.
    private mutating func connect(_ client: HostileClient) throws -> ConnectionID {
        if let open = connections[client.entity], monitor.sessions[open] != nil { return open }
        lastConnection += 1
        let connection = ConnectionID(lastConnection)
        connections[client.entity] = connection
        monitor.sessionOpened(try client.session(on: connection))
        return connection
    }

    // MARK: Final checks

    private func judge() throws {
        for prefix in ["config-key set", "status", "health", "osd dump", "fs dump", "report"] {
            let reply = try monitor.ask(
                prefix, prefix == "config-key set" ? ["key": .string("honest"), "val": .string("1")] : [:])
            guard reply.code == 0 else {
                throw Fault(
                    description: "a valid \(prefix) command failed with \(reply.code), \(reply.status)")
            }
        }
        if let failure = environment.failure { throw Fault(description: "the monitor aborted: \(failure)") }
        let report = try StoreChecker.check(environment.memory)
        // The prepared daemons have no keys. Once a client may give one of them a key, the others count as missing theirs.
        let findings = report.findings.filter { !$0.sentence.contains("is running without a key") }
        if let finding = findings.first(where: { $0.severity != .info }) {
            throw Fault(
                description: "the store has \(report.verdict): \(finding.location): \(finding.sentence)")
        }
        monitor.shutDown()
        let next = SteppedEnvironment(environment.memory)
        next.now = environment.now
        let restarted = try SteppedEnvironment.start(next)
        defer { restarted.shutDown() }
        guard restarted.isLeader, next.failure == nil else {
            throw Fault(
                description: "the monitor does not become leader after a restart: \(next.failure ?? "")")
        }
    }
}
