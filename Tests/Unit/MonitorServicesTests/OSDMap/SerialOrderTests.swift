import CephCluster
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import Foundation
import MonitorStore
import NIOCore
import SeededRandom
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Commands that arrive in one round have the results and the effect of some serial order.
@Suite struct SerialOrderTests {
    private typealias Commands = RoundCommands

    private struct Outcome: Equatable {
        var codes: [Int32?]
        var state: [String]
    }

    /// Primed pg_temp entries depend on where the epochs end.
    private static let settings = [
        "mon_allow_pool_delete": "true", "osd_pool_default_size": "2", "mon_osd_prime_pg_temp": "false",
    ]
    private let store: MemoryStore

    init() throws {
        let world = try OSDCluster(osds: 4, settings: Self.settings, release: .tentacle)
        for command in Commands.setup {
            let reply = try world.monitor.ask(json: command)
            try #require(reply.code == 0, "\(command): \(reply.status)")
        }
        world.monitor.shutDown()
        store = world.environment.memory
    }

    /// Runs the rounds one after the other, on a copy of the store.
    /// - Parameter rounds: indices of the commands that arrive together.
    private func run(_ commands: [String], rounds: [[Int]]) throws -> (outcome: Outcome, epochs: UInt32) {
        let environment = TestEnvironment(store.copy())
        let monitor = try StubMonitor.started(in: environment, options: MonitorOptions(Self.settings))
        defer { monitor.shutDown() }
        let before = monitor.osdMap.epoch
        let session = Session(connection: ConnectionID(.max), name: EntityName(.client, 0))
        session.caps = .allowAll
        let arguments = try commands.map { try CommandArguments(json: [$0]) }
        var codes = [Int32?](repeating: nil, count: commands.count)
        for round in rounds {
            monitor.turn {
                for index in round {
                    monitor.execute(arguments[index], session: session) { codes[index] = $0.code }
                }
            }
            for _ in 0..<100 where round.contains(where: { codes[$0] == nil }) {
                try environment.advance(by: .milliseconds(20))
            }
        }
        #expect(!codes.contains(nil) && environment.failure == nil, "\(commands)")
        #expect(!environment.lines.contains { $0.contains("discarding") }, "\(commands)")
        #expect(monitor.osdMap.brokenPoolReferences == [], "\(commands)")
        return (Outcome(codes: codes, state: try state(of: monitor)), monitor.osdMap.epoch - before)
    }

    private func state(of monitor: StubMonitor) throws -> [String] {
        try ["osd dump", "osd crush dump", "fs ls"].flatMap { prefix in
            let output = try monitor.ask(prefix, ["format": "json"]).output
            return Self.lines(try JSONSerialization.jsonObject(with: Data(output.readableBytesView)), prefix)
        }
    }

    /// Fields that record the epoch of an event, or the changes of the last epoch.
    private static let epochFields = [
        "epoch", "last_change", "last_force_op_resend", "_at", "crush_version", "new_removed_snaps",
        "read_balance",
    ]

    private static func lines(_ value: Any, _ path: String) -> [String] {
        if let object = value as? [String: Any] {
            return object.filter { field in !epochFields.contains { field.key.contains($0) } }
                .sorted { $0.key < $1.key }.flatMap { lines($0.value, "\(path)/\($0.key)") }
        }
        if let list = value as? [Any] {
            return list.enumerated().flatMap { lines($0.element, "\(path)/\($0.offset)") }
        }
        return ["\(path) = \("\(value)".hasPrefix("2023-") ? "a time" : value)"]
    }

    private static func orders(_ items: [Int]) -> [[Int]] {
        guard items.count > 1 else { return [items] }
        return items.flatMap { first in orders(items.filter { $0 != first }).map { [first] + $0 } }
    }

    private func expectSerial(_ commands: [String]) throws {
        let together = try run(commands, rounds: [Array(commands.indices)]).outcome
        var differences: [String] = []
        for order in Self.orders(Array(commands.indices)) {
            let serial = try run(commands, rounds: order.map { [$0] }).outcome
            if serial == together { return }
            let lines = Set(serial.state).symmetricDifference(together.state).sorted().prefix(4)
            differences.append("\(order): \(serial.codes) \(lines)")
        }
        Issue.record("\(commands) gave \(together.codes), unlike any serial order: \(differences)")
    }

    @Test func `commands that contradict each other are ordered`() throws {
        for pair in [
            [Commands.createPool("n", #","rule":"r""#), Commands.removeRule],
            [Commands.setPool("a", "crush_rule", "r"), Commands.removeRule],
            [Commands.removePool("b"), Commands.newFilesystem],
            [Commands.addTier("a", to: "b"), Commands.addTier("b", to: "a")],
        ] {
            try expectSerial(pair)
            try expectSerial(pair.reversed())
        }
    }

    @Test func `random batches equal a serial order`() throws {
        for seed in 0..<(Tier.count(UInt64(25), long: 10_000)) {
            var random = SeededRandom(seed: seed)
            let group = try #require(
                (Commands.groups + [Commands.groups.flatMap(\.self)]).randomElement(using: &random))
            try expectSerial(Array(group.shuffled(using: &random).prefix(2 + Int(seed % 4))))
        }
    }

    @Test func `commands about different things share an epoch`() throws {
        let commands = [
            Commands.upmap("1.0", 0, 3), Commands.upmap("1.1", 1, 3), Commands.state("in", 2),
            Commands.blocklist("add", 2), Commands.blocklist("add", 3),
        ]
        let (outcome, epochs) = try run(commands, rounds: [Array(commands.indices)])
        #expect(outcome.codes.allSatisfy { $0 == 0 } && epochs == 1)
    }
}
