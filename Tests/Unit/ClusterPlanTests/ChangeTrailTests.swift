import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor
import MonitorStore
import NIOCore
import SeededRandom
import StoreContents
import StoreHistory
import StoreUndelete
import TestSupport
import Testing

@testable import ClusterPlan

/// Runs random write commands, and follows each change through `diff`, `history`, `blame` and `undelete`.
@Suite(.tier(.all)) struct ChangeTrailTests {
    @Test(arguments: Tier.seed..<Tier.seed + Tier.count(1, long: 20))
    func `every accepted change is shown, and is restored or reported as not restorable`(seed: UInt64) throws
    {
        var cluster = try ModelCluster(release: .tentacle)
        cluster.setup = [try planFixture("setup.txt")]
        let store = try cluster.source().store
        var (random, changes) = (SeededRandom(seed: seed), 0)
        for template in try planFixture("commands.txt").split(separator: "\n").dropFirst() {
            let line = template.replacing(/{(.*?)}/) {
                $0.1.split(separator: "|").randomElement(using: &random) ?? ""
            }
            if try follow(String(line), on: store) { changes += 1 }
        }
        #expect(changes >= 45)
    }

    /// - Returns: whether the command changed anything.
    private func follow(_ line: String, on store: any KeyValueReader) throws -> Bool {
        let sandbox = try MonitorSandbox(on: store)
        let (before, known) = (sandbox.state, try history(sandbox.store))
        let words = try #require(try PlanScript.commands(in: Array(line.utf8)).first).words
        guard let arguments = try? sandbox.commands.match(words), try sandbox.run(arguments).code >= 0 else {
            return false
        }
        try checkLoggedText(of: arguments, sandbox)
        func differences() throws -> [String] {
            MapChange.all(from: before, to: sandbox.state, configKeys: try sandbox.changedConfigKeys()).map(
                \.difference.description)
                + (before.keys == sandbox.state.keys ? [] : ["keys"])
        }
        let (diff, events) = (try differences(), try history(sandbox.store).subtracting(known))
        let sentences = events.filter {
            !$0.contains(/no visible change|no change|inner form|before it was there|written again/)
        }
        #expect(
            diff.isEmpty == sentences.isEmpty && !sentences.contains { $0.contains("???") },
            "\(line): \(diff), \(events)")
        let lost = try RestorableItems(before: store, now: sandbox.store)
        #expect(lost.problems == [])
        for command in lost.all.flatMap(\.script.commands) {
            #expect(throws: Never.self, "\(line)") {
                try sandbox.require(command.words, input: command.input)
            }
        }
        let isReported =
            !lost.otherChanges.isEmpty
            || lost.all.contains { !$0.script.hasCommands || $0.summary.contains("being deleted") }
        let rest = try differences().filter { !$0.contains(/allowed_features|old_weight/) }
        #expect(rest.isEmpty || isReported, "\(line): \(rest)")
        return !diff.isEmpty
    }

    private func history(_ store: any KeyValueReader) throws -> Set<String> {
        var lines: Set<String> = []
        try StoreHistory(reader: store, services: StoreHistory.usualServices.filter { $0 != "logm" }).forEach
        { event in
            lines.formUnion(event.changes.map { "\(event.service) \(event.version): \($0)" })
        }
        return lines
    }

    /// The command that `blame` prints must parse to the arguments in the audit log.
    private func checkLoggedText(of arguments: CommandArguments, _ sandbox: MonitorSandbox) throws {
        let entry = LogEntry(
            name: AuthEntityName(.mon, "a"), rank: EntityName(.mon, 0), addresses: EntityAddressVector(),
            stamp: .zero, sequence: 1, priority: .info,
            message: "from='client.? ' entity='client.admin' cmd='[\(try arguments.json())]': finished",
            channel: "audit")
        let text = try #require(LoggedCommand(entry, version: 1)).text
        let words = try #require(try PlanScript.commands(in: Array(text.utf8)).first).words
        #expect(
            try text.contains(SecretText.mask) || sandbox.commands.match(words).json() == arguments.json(),
            "\(text)")
    }

    @Test func `a purged OSD gets back its lockbox key and its private config-keys`() throws {
        var cluster = try ModelCluster()
        let uuid = CephUUID(high: 7, low: 7)
        let key = EntityAuth(key: CryptoKey(aes: (1, 2), created: .zero), capTexts: [("mon", "allow r")])
        (cluster.map.osdUUIDs[1], cluster.map.osdStates[1]) = (uuid, .exists)
        cluster.keys = KeyRing([
            AuthEntityName(.osd, "1"): key, AuthEntityName(.client, "osd-lockbox.\(uuid)"): key,
        ])
        cluster.configKeys = ["dm-crypt/osd/\(uuid)/luks": "secret", "daemon-private/osd.1/x": "y"]
        let store = try cluster.source().store
        let sandbox = try MonitorSandbox(on: store)
        try sandbox.require(["osd", "purge-actual", "1", "--yes-i-really-mean-it"])
        for command in try RestorableItems(before: store, now: sandbox.store).named(["osd", "1"]).flatMap(
            \.script.commands)
        {
            try sandbox.require(command.words, input: command.input)
        }
        #expect(try sandbox.state.keys == cluster.keys.keys && sandbox.changedConfigKeys().isEmpty)
    }
}
