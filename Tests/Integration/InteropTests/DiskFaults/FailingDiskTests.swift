import Foundation
import TestSupport
import Testing

/// An operator who does only what `ceph health detail`, the log and the programs print.
@Suite(.tier(.ceph), .enabled(if: SmallDisk.canBeMade, "tmpfs mounts need root"), .serialized)
struct FailingDiskTests {
    struct Case: CustomTestStringConvertible, Hashable {
        let faults: [FailingDisk.Fault]
        let engine: String
        let monitors: Int

        var testDescription: String {
            "\(faults.map { "\($0)" }.joined(separator: " and ")), \(engine), \(monitors) monitors"
        }
    }

    private static let faultSets: [[FailingDisk.Fault]] =
        FailingDisk.Fault.allCases.map { [$0] } + [
            [.corruptBlock, .passingReadError], [.corruptBlock, .lastingReadError],
            [.corruptBlock, .fullDisk],
            [.passingReadError, .fullDisk], [.lastingReadError, .fullDisk],
        ]

    private static let allCases = faultSets.flatMap { faults in
        ["leveldb", "rocksdb"].flatMap { engine in
            [1, 3].map { Case(faults: faults, engine: engine, monitors: $0) }
        }
    }

    private static let usualCases = [
        Case(faults: [.corruptBlock, .fullDisk], engine: "leveldb", monitors: 1),
        Case(faults: [.lastingReadError, .fullDisk], engine: "rocksdb", monitors: 3),
        Case(faults: [.passingReadError], engine: "rocksdb", monitors: 1),
    ]

    @Test(arguments: Tier.current == .all ? allCases : usualCases)
    func `the printed steps end with a healthy monitor and every acknowledged key`(_ test: Case) async throws
    {
        let disk = try FailingDisk(engine: test.engine, monitors: test.monitors)
        try await disk.inject(test.faults)
        let person = Operator(disk)
        if test.faults.contains(.fullDisk) { try person.reviveMonitor() } else { try person.followHealth() }
        try disk.waitForQuorum()
        _ = try AdminClient.ask("compact", at: disk.cluster.socket(disk.name))
        try waitUntil("health is clean after \(person.steps): \(try person.diskChecks())") {
            try person.diskChecks().isEmpty
        }
        try await eventually(
            "the monitor commits: \(disk.cluster.exits) \(disk.cluster.log(disk.name).suffix(2000))",
            every: 0.5
        ) {
            await disk.ledger.write(["after"], via: disk.name) == 1
        }
        try await disk.ledger.verify(via: disk.name, of: disk.cluster, "after \(person.steps)")
        #expect(
            person.steps.contains { $0.contains("--drop-unreadable") }
                == (test.faults == [.lastingReadError, .fullDisk]))
        let needsRepair = test.faults.contains(.corruptBlock) || test.faults.contains(.lastingReadError)
        #expect(person.steps.contains { $0.contains(" repair") } == needsRepair, "\(person.steps)")
    }
}

/// Runs the commands in a message in their order, as the user `ceph`, until one helps.
private final class Operator {
    private let disk: FailingDisk
    private(set) var steps: [String] = []

    init(_ disk: FailingDisk) { self.disk = disk }

    private func monctl(_ words: String...) throws -> ProgramResult {
        try Program.run(
            Program.built("monctl"), ["-c", disk.cluster.configuration, "--timeout", "30"] + words,
            environment: disk.environment)
    }

    /// The part of `health detail` about the monitors' stores and disks.
    func diskChecks() throws -> String {
        let checks = try monctl("health", "detail").text.split(separator: "\n[").dropFirst()
        return checks.filter {
            $0.contains(/MON_(STORE_CORRUPT|STORE_UNREADABLE|DISK_LOW|DISK_CRIT|IMPAIRED|SERVICE)/)
        }.joined()
    }

    func followHealth() throws {
        try waitUntil("health has an error", seconds: 30) { try diskChecks().contains("ERR]") }
        let text = try diskChecks()
        #expect(text.contains("the store grows") && !text.contains("lack of space"), "\(text)")
        #expect(try monctl("doctor").status != 0)
        if text.contains("check the disk") { disk.check() }
        if text.contains("'ceph tell mon.\(disk.name) compact'") {
            steps.append("tell compact")
            if try monctl("tell", "mon.\(disk.name)", "compact").status == 0 { return }
        }
        disk.cluster.stop(disk.name)
        try follow(text)
        try disk.start()
    }

    /// Follows the log's last advice. A start is refused with the same first step, and `doctor` has it too.
    func reviveMonitor() throws {
        let advice = try #require(
            disk.cluster.log(disk.name).split(separator: "\n").last { $0.contains("monstore-tool") })
        let step = try #require(Self.commands(in: String(advice)).first)
        try disk.start()
        try #require(disk.cluster.exitStatus(disk.name) == 28)
        #expect(Self.commands(in: try disk.cluster.errorOutput(disk.name)).first == step)
        let diagnosis = try monctl("doctor").text
        #expect(
            !step.contains(" repair") || !Self.commands(in: diagnosis).contains { $0.hasSuffix(" compact") },
            "\(diagnosis)")
        disk.check()
        try follow(String(advice))
        try disk.start()
    }

    private static func commands(in text: String) -> [String] {
        text.matches(
            of:
                /monstore-tool \/\S+ (?:compact|repair)(?: --(?:scratch|into|use) [^\s'`,]+)?(?: --drop-unreadable)?/
        ).map {
            String($0.output)
        }
    }

    /// Runs the first command of a message, and then the next step that the command prints.
    private func follow(_ text: String) throws {
        try #require(steps.count < 6, "the advice goes in circles: \(steps)")
        let command = try #require(Self.commands(in: text).first, "no next step after \(steps): \(text)")
        steps.append(command)
        let words = command.replacing(" NEW", with: " \(disk.other.path)/new").replacing(
            " DIR", with: " \(disk.other.path)"
        )
        .split(separator: " ").dropFirst().map(String.init)
        let result = try Program.run(
            "setpriv",
            ["--reuid=ceph", "--regid=ceph", "--clear-groups", "\(disk.other.path)/monstore-tool"] + words,
            environment: disk.environment)
        #expect(!result.errorText.contains(/cannot write [^;]*Input\/output/), "the other disk is blamed")
        let isLastStep = command.contains(/compact|--use/)
        if result.status != 0 || !isLastStep { try follow(result.text + result.errorText) }
    }
}
