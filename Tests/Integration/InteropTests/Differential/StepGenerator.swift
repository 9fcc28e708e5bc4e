import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import Foundation
import Monitor
import MonitorServices
import SeededRandom
import TestSupport

/// Draws steps from the templates in `Fixtures/differential/commands.txt`, which explains their syntax.
///
/// The steps depend only on the seed and the release, never on a monitor's replies.
struct StepGenerator {
    /// The OSDs that the setup creates.
    private static let osds: Range<Int32> = 0..<6

    private static let gateways = ["gw1", "gw2", "gw3"]

    private var random: SeededRandom
    let hasGateways: Bool
    private var count = 0
    private let knownCommands: [Command<Monitor>]
    private let templates: [String]
    private let variables: [String: String]

    init(release: CephRelease, seed: UInt64) throws {
        random = SeededRandom(seed: seed)
        hasGateways = release >= .tentacle
        knownCommands = Array(CommandRegistry.ofMonitor[release].commands)
        let lines = try Fixtures.lines("differential/commands.txt")
        templates = lines.filter { !$0.hasPrefix("$") }
        variables = Dictionary(
            lines.compactMap { $0.wholeMatch(of: /\$(\w+) = (.*)/) }.map { (String($0.1), String($0.2)) },
            uniquingKeysWith: { "\($0)|\($1)" })
    }

    /// The steps that every sequence starts with. They leave running OSDs, an active MDS and manager, two serving gateways, and a pool
    /// that has merged two PGs.
    mutating func setup() throws -> [DifferentialStep] {
        let templates = try Fixtures.lines("differential/setup.txt").filter {
            hasGateways || !$0.hasPrefix("nvme-gw")
        }
        let commands = try commands(from: templates)
        let daemons: [DifferentialStep] = [
            .message(.created(pool: "rbd"), from: 0), .beginMerge(pool: "rbd"),
            .message(.readyToMerge(pool: "rbd", true), from: 0),
            .mds(.boot(preferring: ""), name: "a"), .mds(.advance, name: "a"),
            .manager(.start, name: "x"), .manager(.beacon, name: "x"),
        ]
        return commands + Self.osds.map { .message(.boot, from: $0) } + daemons
            + Self.gateways.prefix(hasGateways ? 2 : 0).map { .gateway(.serve, name: $0) }
    }

    /// Fills in templates that every release must support.
    mutating func commands(from templates: [String]) throws -> [DifferentialStep] {
        try templates.map { template in
            guard let step = try command(template) else {
                throw OwnCluster.Failure(description: "not a command: \(template)")
            }
            return step
        }
    }

    mutating func next() throws -> DifferentialStep {
        count += 1
        // These steps take seconds, so they are not left to chance. The default run has at most one of each.
        if count % 100 == 61 { return .ticks(pick([nil] + Expiry.allCases)) }
        if count % 100 == 65 { return .sync }
        switch Int.random(in: 0..<100, using: &random) {
        case 0: return Bool.random(using: &random) ? .restart : .exchangeStores
        case 1..<15: return .message(event(), from: osd())
        case 15..<20: return mergeStep()
        case 20..<32: return .mds(mdsEvent(), name: pick(["a", "b", "c", "d"]))
        case 32..<36:
            return .manager(
                pick([.start, .beacon, .beacon, .beacon, .claimActive]), name: pick(["x", "y", "z"]))
        case 36..<41 where hasGateways:
            return .gateway(
                pick([.start, .serve, .serve, .serve, .serve, .fail, .idle]), name: pick(Self.gateways))
        default:
            while true {
                if let step = try command(pick(templates)) { return step }
            }
        }
    }

    private mutating func mergeStep() -> DifferentialStep {
        let pool = pick(["rbd", "rbd", "coded", "spare"])
        switch Int.random(in: 0..<5, using: &random) {
        case 0: return .message(.created(pool: pool), from: osd())
        case 1, 2: return .beginMerge(pool: pool)
        default: return .message(.readyToMerge(pool: pool, pick([true, true, false])), from: osd())
        }
    }

    private mutating func mdsEvent() -> MDSEvent {
        switch Int.random(in: 0..<16, using: &random) {
        case 0: .boot(preferring: pick(["", "home", "work"]))
        case 1: .report(pick([.damaged, .doesNotExist, .active, .standby, .replay]))
        case 2: .warn
        default: .advance
        }
    }

    private mutating func pick<Item>(_ items: [Item]) -> Item {
        items[Int.random(in: items.indices, using: &random)]
    }

    private mutating func osd() -> Int32 { Int32.random(in: Self.osds, using: &random) }

    private mutating func event() -> OSDEvent {
        switch Int.random(in: 0..<16, using: &random) {
        case 0..<6: return .boot
        case 6..<9: return .failure(of: osd(), pick([.failed, .failed, [.failed, .immediate], []]))
        case 9: return .markMeDown(isDead: pick([false, true]))
        case 10: return pick([.markMeDead, .alive, .beacon])
        case 11: return .fullness(pick([[], .nearFull, .backfillFull, .full]))
        default:
            let pg = PGID(pool: pick([1, 2]), seed: pick([0, 1]))
            return .pgTemp(pg, Array(Self.osds.shuffled(using: &random).prefix(pick([0, 2, 3]))))
        }
    }

    /// Fills in a template.
    /// - Returns: nil if the release lacks the command, one of the arguments or one of the choices.
    private mutating func command(_ template: String) throws -> DifferentialStep? {
        let parts = template.split(separator: ":", maxSplits: 1)
        let prefix = String(parts[0])
        var arguments: [String: String] = [:]
        for word in parts.dropFirst().flatMap({ $0.split(separator: " ") }) {
            guard let (_, mark, name, text) = word.wholeMatch(of: /(\??)(\w+)=(.*)/)?.output else {
                throw OwnCluster.Failure(description: "not an argument: \(word) in \(template)")
            }
            if !mark.isEmpty, Bool.random(using: &random) { continue }
            arguments[String(name)] =
                text.hasPrefix("@") ? arguments[String(text.dropFirst())] : try expand(String(text))
        }
        guard let command = knownCommands.first(where: { $0.prefix == prefix }) else { return nil }
        var object: [String: Any] = ["prefix": prefix, "format": "json"]
        for (name, text) in arguments {
            guard let parameter = command.signature.parameters.first(where: { $0.name == name }),
                parameter.type != "CephChoices" || parameter.choices.contains(text)
            else { return nil }
            let items = text.split(separator: ",").map { Self.value(String($0), as: parameter.type) }
            object[name] = parameter.isList ? items : Self.value(text, as: parameter.type)
        }
        let json = try JSONSerialization.data(
            withJSONObject: object, options: [.sortedKeys, .withoutEscapingSlashes])
        // Ceph refuses an integer where it expects a float, and Foundation would write 1.0 as 1.
        let text = String(decoding: json, as: UTF8.self).replacing(/"float ([^"]*)"/) { $0.1 }
        return .command(prefix: prefix, json: text)
    }

    private mutating func expand(_ alternatives: String) throws -> String {
        var text = String(pick(alternatives.split(separator: "|", omittingEmptySubsequences: false)))
        while let match = text.firstMatch(of: /\$([a-z]+)/) {
            guard let values = variables[String(match.1)] else {
                throw OwnCluster.Failure(description: "commands.txt does not define \(match.0)")
            }
            text.replaceSubrange(match.range, with: try expand(values))
        }
        return text
    }

    private static func value(_ text: String, as type: String) -> Any {
        switch type {
        case "CephInt", "CephOsdName": Int(text) ?? 0
        case "CephFloat": "float \(Double(text) ?? 0)"
        case "CephBool": text == "true"
        default: text.replacing("+", with: " ")
        }
    }
}

extension Fixtures {
    /// The lines of a text file, without blank lines and comments.
    static func lines(_ name: String) throws -> [String] {
        String(decoding: try data(name), as: UTF8.self).split(separator: "\n").map(String.init)
            .filter { !$0.hasPrefix("#") }
    }
}
