import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import Monitor
import MonitorServices
import SeededRandom

/// Generates commands from the command table with hostile arguments: existing names, boundary values, and
/// values that no real client would send.
struct HostileCommands {
    private var random: SeededRandom
    private let files: [[UInt8]]
    /// The command that is being generated.
    private var subject = ""
    /// Related commands that a sequence concentrates on, so that they build on each other.
    private let related: [Command<Monitor>]

    init(random: SeededRandom, files: [[UInt8]]) {
        self.random = random
        self.files = files
        let subject = Self.offered.randomElement(using: &self.random)?.prefix.split(separator: " ").prefix(2)
        related = Self.offered.filter { command in
            subject.map { command.prefix.split(separator: " ").starts(with: $0) } ?? true
        }
    }

    /// Commands with which an administrator can legitimately take the monitor out of service.
    private static let leaving = [
        "mon add", "mon rm", "mon remove", "mon set-addrs", "mon enable-msgr2", "mon set-rank",
        "mon enable_stretch_mode",
    ]
    private static let offered = CommandRegistry.ofMonitor[.newest].commands.filter { command in
        !leaving.contains(command.prefix) && !command.flags.contains(.obsolete)
    }

    mutating func next(_ order: inout SeededRandom) -> HostileStep {
        let commands = isOneIn(3) || related.isEmpty ? Self.offered : related
        let command = commands[Int.random(in: 0..<commands.count, using: &random)]
        let client = isOneIn(3) ? HostileClient.all.randomElement(using: &random) ?? .admin : .admin
        let needsFile = ["setcrushmap", "import", "assimilate", "crush set"].contains {
            command.prefix.contains($0)
        }
        var file: [UInt8] = []
        if needsFile || isOneIn(20) {
            file = files.randomElement(using: &random) ?? []
            if !isOneIn(3) { file = isOneIn(4) ? random.damage(file) : random.damageInPlace(file) }
        }
        return HostileStep(
            client: client, request: .command(json(command), file: file),
            pause: HostileSequence.pause(&order))
    }

    private mutating func isOneIn(_ count: Int) -> Bool { Int.random(in: 0..<count, using: &random) == 0 }

    private mutating func json(_ command: Command<Monitor>) -> String {
        subject = command.prefix
        var fields = ["\"prefix\":\(Self.quoted(command.prefix))"]
        for parameter in command.signature.parameters {
            let isLeftOut = parameter.isRequired ? isOneIn(40) : isOneIn(3)
            if !isLeftOut { fields.append("\(Self.quoted(parameter.name)):\(value(parameter))") }
        }
        if isOneIn(4) {
            let formats = ["json", "json-pretty", "xml", "xml-pretty", "plain", "other"]
            fields.append("\"format\":\(Self.quoted(pick(formats)))")
        }
        return "{\(fields.joined(separator: ","))}"
    }

    private mutating func pick(_ texts: [String]) -> String { texts.randomElement(using: &random) ?? "" }

    // MARK: Values, as JSON

    private mutating func value(_ parameter: CommandParameter) -> String {
        guard parameter.isList else { return item(parameter) }
        if parameter.name == "caps" { return "[\(capabilities().joined(separator: ","))]" }
        let count = isOneIn(50) ? 3000 : Int.random(in: 0...3, using: &random)
        return "[\((0..<count).map { _ in item(parameter) }.joined(separator: ","))]"
    }

    private mutating func capabilities() -> [String] {
        ["mon", "osd", "mds", "mgr"].flatMap { service -> [String] in
            guard !isOneIn(3) else { return [] }
            return [service, isOneIn(5) ? pick(HostileWords.texts) : pick(HostileWords.caps)].map(Self.quoted)
        }
    }

    private mutating func item(_ parameter: CommandParameter) -> String {
        switch isOneIn(30) ? "" : parameter.type {
        case "CephInt": return number()
        case "CephOsdName": return isOneIn(5) ? Self.quoted(pick(HostileWords.osds)) : number()
        case "CephFloat": return pick(HostileWords.fractions)
        case "CephBool": return isOneIn(5) ? "false" : "true"
        case "CephChoices": return Self.quoted(pick(parameter.choices))
        case "": return isOneIn(2) ? number() : pick(HostileWords.fractions)
        default: return Self.quoted(text(parameter))
        }
    }

    private mutating func number() -> String {
        isOneIn(3) ? pick(HostileWords.numbers) : String(Int.random(in: 0...9, using: &random))
    }

    private mutating func text(_ parameter: CommandParameter) -> String {
        if isOneIn(5) { return isOneIn(2) ? pick(HostileWords.texts) : number() }
        let options = subject == "config set" && parameter.name == "name" ? HostileWords.options : nil
        let known = options ?? HostileWords.known[parameter.name] ?? HostileWords.byType[parameter.type]
        return pick(known ?? HostileWords.names)
    }

    private static func quoted(_ text: String) -> String {
        var quoted = "\""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\"", "\\": quoted += "\\\(scalar)"
            case "\n": quoted += "\\n"
            case "\0": quoted += "\\u0000"
            default: quoted.unicodeScalars.append(scalar)
            }
        }
        return quoted + "\""
    }
}
