import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import ClusterRecovery
import Consensus
import ConsensusTypes
import Monitor
import MonitorHarness
import MonitorServices
import MonitorStore
import NIOCore
import SeededRandom
import StoreEditing
import TestClusters
import Testing

/// A store of a cluster, with the truth about it.
struct Leftover {
    var store: MemoryStore
    /// The pools, keys and config-keys that the store has, as the tools name them.
    var items: Set<String> = []
    var removed: Set<String> = []
    /// The runs of a monitor whose commits have led to this store.
    var runs: Set<Int> = []
    /// Changes with each recovery and each edit of the monmap.
    var history = 0
    var cluster = CephUUID.zero

    func copy() -> Leftover {
        var copy = self
        copy.store = store.copy()
        return copy
    }

    func precedes(_ other: Leftover) -> Bool { runs.isStrictSubset(of: other.runs) }
}

/// Draws the life of a cluster with a real monitor in stepped time, whose logs are trimmed after a few commits.
struct ClusterLife {
    private static let options = MonitorOptions([
        "paxos_min": "6", "paxos_trim_min": "3", "paxos_service_trim_min": "2", "mon_max_log_epochs": "4",
        "mon_min_osdmap_epochs": "3", "mon_allow_pool_delete": "true",
    ])

    var random: SeededRandom
    private(set) var leftovers: [Leftover] = []
    private(set) var story: [String] = []
    private var now: UTime
    private var live: Leftover
    private var counter = 0
    private var recoveries = 0

    /// Each seed draws another cluster.
    init(seed: UInt64) throws {
        random = SeededRandom(seed: seed)
        var map = MonMap()
        map.fsid = CephUUID(high: random.next(), low: seed)
        map.minMonRelease = .pacific
        _ = map.add(
            MonInfo(name: "a", publicAddresses: try #require(EntityAddressVector("[v2:127.0.0.1:3300/0]"))))
        let keyring = "[mon.]\nkey = AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==\ncaps mon = \"allow *\"\n"
        let environment = SteppedEnvironment()
        try environment.memory.apply(MonitorMkfs(monmap: map, keyring: .init(string: keyring)).transaction)
        let monitor = try SteppedEnvironment.start(environment, options: Self.options)
        // No real cluster is without config-keys.
        try monitor.run("config-key set", ["key": "permanent", "val": "1"])
        monitor.shutDown()
        now = environment.now
        live = Leftover(store: environment.memory, cluster: map.fsid)
        try run()
        for _ in 0..<Int.random(in: 1...5, using: &random) {
            try keepCopy()
            switch Int.random(in: 0..<7, using: &random) {
            case 0: try edit()
            case 1...2 where recoveries < 3: try recover()
            case 3: startOldStore()
            default: break
            }
            try run()
        }
        leftovers.append(live)
    }

    private mutating func nextNumber() -> Int {
        counter += 1
        return counter
    }

    /// A backup or an archive lacks the keys that Paxos does not replicate.
    private mutating func keepCopy() throws {
        let copy = live.copy()
        if Bool.random(using: &random) { try copy.store.erase(prefix: StorePrefix.monitor) }
        story.append("keep \(leftovers.count)")
        leftovers.append(copy)
    }

    private mutating func edit() throws {
        let stored = try StoredMonMap(in: live.store)
        var change = MonMapChange()
        change.moved = [("a", "127.0.1.\(nextNumber())")]
        try live.store.apply(stored.replacement(by: change.apply(to: stored.map)))
        live.history = counter
        story.append("edit")
    }

    /// Half of the recoveries leave no time in the monmap, like those of earlier versions.
    private mutating func recover() throws {
        let index = Int.random(in: leftovers.indices, using: &random)
        var inputs = Rescue.Inputs()
        inputs.old = [try StoreSource(name: "old", leftovers[index].store)]
        inputs.members = [("a", nil)]
        if Bool.random(using: &random) { inputs.now = now }
        let store = MemoryStore()
        try Rescue(inputs).write { try store.apply($0) }
        live = leftovers[index]
        live.store = store
        live.history = nextNumber()
        recoveries += 1
        story.append("recover from \(index)")
    }

    /// A retired monitor returns, or an operator starts a copy.
    private mutating func startOldStore() {
        let index = Int.random(in: leftovers.indices, using: &random)
        guard leftovers[index].store.value(of: .magic) != nil else { return }
        live = leftovers[index].copy()
        story.append("start \(index)")
    }

    private mutating func run() throws {
        let environment = SteppedEnvironment(live.store)
        environment.now = now.advanced(by: .seconds(3600))
        let monitor = try SteppedEnvironment.start(environment, options: Self.options)
        defer { monitor.shutDown() }
        let count = [1, 2, 4, 9].randomElement(using: &random) ?? 1
        for _ in 0..<count { try change(monitor) }
        if Bool.random(using: &random) { try idle(monitor, environment) }
        try environment.advance(by: .seconds(6))
        now = environment.now
        live.runs.insert(nextNumber())
        story.append("run \(count)")
    }

    /// In a quiet cluster only the manager logs, until the monitors' own lines are trimmed.
    private mutating func idle(_ monitor: Monitor, _ environment: SteppedEnvironment) throws {
        let session = Session(
            connection: ConnectionID(9), name: EntityName(.mgr, 9), authName: AuthEntityName(.mgr, "x"))
        session.caps = .allowAll
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        for _ in 0..<12 {
            var entry = LogEntry()
            entry.name = session.authName
            entry.rank = session.name
            entry.stamp = environment.now
            entry.sequence = UInt64(nextNumber())
            entry.channel = "cluster"
            monitor.receive(
                MessageEnvelope(MLog(fsid: monitor.monmap.fsid, entries: [entry])), on: session.connection)
            try environment.advance(by: .seconds(2))
        }
        story.append("idle")
    }

    private mutating func change(_ monitor: Monitor) throws {
        let name = "n\(nextNumber())"
        switch Int.random(in: 0..<6, using: &random) {
        case 0:
            try monitor.run("osd pool create", ["pool": .string(name), "pg_num": .int(1)])
            live.items.insert("pool \(name)")
        case 1:
            try monitor.run("auth get-or-create", ["entity": .string("client.\(name)")])
            live.items.insert("key client.\(name)")
        case 2:
            guard let item = live.items.sorted().randomElement(using: &random) else { fallthrough }
            try remove(item, with: monitor)
        default:
            try monitor.run("config-key set", ["key": .string(name), "val": .string(name)])
            live.items.insert("config-key \(name)")
        }
    }

    private mutating func remove(_ item: String, with monitor: Monitor) throws {
        let name = CommandValue.string(String(try #require(item.split(separator: " ").last)))
        if item.hasPrefix("pool") {
            try monitor.run(
                "osd pool rm", ["pool": name, "pool2": name, "yes_i_really_really_mean_it": .bool(true)])
        } else if item.hasPrefix("key") {
            try monitor.run("auth rm", ["entity": name])
        } else {
            try monitor.run("config-key rm", ["key": name])
        }
        live.items.remove(item)
        live.removed.insert(item)
    }
}

extension KeyValueStore {
    /// Erases every key of a prefix.
    func erase(prefix: String) throws {
        var transaction = StoreTransaction()
        for key in try keys(of: prefix) { transaction.erase(prefix, key) }
        try apply(transaction)
    }
}
