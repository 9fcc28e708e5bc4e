import ByteText
import CephEncoding
import FoundationEssentials

/// A command's words and arguments, taken from the JSON that clients send.
package struct CommandArguments: Hashable, Sendable {
    /// The words: `osd pool create`.
    package let prefix: String
    package private(set) var values: [String: CommandValue]

    package init(prefix: String, _ values: [String: CommandValue] = [:]) {
        self.prefix = prefix
        self.values = values
    }

    /// The size limit in bytes for a command's JSON. Escaping can make a 64 KiB value six times as long.
    package static let longest = 512 << 10

    /// - Parameters:
    ///   - lines: the strings of the message, which are joined before they are parsed.
    ///   - longest: the limit on their total size in bytes.
    /// - Throws: ``CommandError`` with Ceph's text where the JSON is not a command.
    package init(json lines: [String], longest: Int = Self.longest) throws {
        guard !lines.isEmpty else { throw CommandError(.invalid, "No command supplied") }
        guard lines.reduce(0, { $0 + $1.cephByteCount }) <= longest else {
            throw CommandError(
                .argumentListTooLong,
                "the command is longer than \(longest >> 10) KiB; pass large values in a file, with -i FILE")
        }
        let text = lines.count == 1 ? lines[0] : lines.joined()
        var parsed: [String: CommandValue]
        do {
            parsed = try CommandJSON.values(in: text.cephBytes)
        } catch {
            let isOther = (try? JSONDecoder().decode(NoObject.self, from: Data(text.cephBytes))) != nil
            let problem = isOther ? "not JSON object" : "unparseable JSON"
            throw CommandError(.invalid, "\(problem) \(text)")
        }
        guard case .string(let prefix)? = parsed.removeValue(forKey: "prefix") else {
            throw CommandError(.invalid, "command prefix not found")
        }
        self.init(prefix: prefix, parsed)
        // Every command accepts `format`, though no signature declares it.
        _ = try string("format")
    }

    /// The JSON that a client sends.
    package func json() throws -> String {
        var all = values
        all["prefix"] = .string(prefix)
        func list(_ items: [String]) -> String { "[\(items.joined(separator: ","))]" }
        func spelled(_ number: Double) throws -> String {
            guard number.isFinite else { throw CommandError(.invalid, "\(number) is not a JSON number") }
            return "\(number)"
        }
        let fields = try all.sorted { $0.key < $1.key }.map { name, value in
            let text =
                switch value {
                case .string(let text): Escape.json(text)
                case .strings(let texts): list(texts.map(Escape.json))
                case .bool(let truth): "\(truth)"
                case .int(let number): "\(number)"
                case .ints(let numbers): list(numbers.map { "\($0)" })
                case .float(let number): try spelled(number)
                case .floats(let numbers): list(try numbers.map(spelled))
                }
            return "\(Escape.json(name)):\(text)"
        }
        return "{\(fields.joined(separator: ","))}"
    }

    /// Is told of every read, so that a test can compare a handler with its signature.
    package static let readObserver = TaskLocal<(@Sendable (_ prefix: String, _ name: String) -> Void)?>(
        wrappedValue: nil)

    package subscript(name: String) -> CommandValue? {
        get {
            Self.readObserver.get()?(prefix, name)
            return values[name]
        }
        set { values[name] = newValue }
    }

    package func has(_ name: String) -> Bool { self[name] != nil }

    /// A string; nil if the argument is absent.
    package func string(_ name: String) throws -> String? {
        switch self[name] {
        case nil: nil
        case .string(let text)?: text
        default: throw badType(name)
        }
    }

    /// An integer; nil if the argument is absent. A number written with a fraction is refused, even 0.0.
    package func int(_ name: String) throws -> Int64? {
        switch self[name] {
        case nil: nil
        case .int(let value)?: value
        default: throw badType(name)
        }
    }

    /// A number written with a fraction or an exponent; nil if the argument is absent. An integer is refused.
    package func float(_ name: String) throws -> Double? {
        switch self[name] {
        case nil: nil
        case .float(let value)?: value
        default: throw badType(name)
        }
    }

    /// A flag; false if absent. Clients older than 14.2 send the flag as typed, such as
    /// `--yes-i-really-mean-it`.
    package func bool(_ name: String) throws -> Bool {
        switch self[name] {
        case nil: return false
        case .bool(let value)?: return value
        case .string("--" + name.replacing("_", with: "-"))?: return true
        default: throw badType(name)
        }
    }

    /// A flag that used to be a string: any string but the flag's own name is false
    /// (`cmd_getval_compat_cephbool`).
    package func boolOrString(_ name: String) throws -> Bool {
        if case .string(let text)? = self[name] { return text == "--" + name.replacing("_", with: "-") }
        return try bool(name)
    }

    /// A list of strings; empty if absent.
    package func strings(_ name: String) throws -> [String] {
        switch self[name] {
        case nil: []
        case .strings(let values)?: values
        default: throw badType(name)
        }
    }

    /// A list of integers; nil if absent. An empty list is parsed as a list of strings, and so is rejected.
    package func ints(_ name: String) throws -> [Int64]? {
        switch self[name] {
        case nil: nil
        case .ints(let values)?: values
        default: throw badType(name)
        }
    }

    /// A string that the signature requires.
    package func required(_ name: String) throws -> String {
        guard let text = try string(name) else {
            throw CommandError(.invalid, "missing required parameter \(name)")
        }
        return text
    }

    /// An integer that the signature requires.
    package func requiredInt(_ name: String) throws -> Int64 {
        guard let value = try int(name) else {
            throw CommandError(.invalid, "missing required parameter \(name)")
        }
        return value
    }

    /// A floating-point number that the signature requires.
    package func requiredFloat(_ name: String) throws -> Double {
        guard let value = try float(name) else {
            throw CommandError(.invalid, "missing required parameter \(name)")
        }
        return value
    }

    /// Ceph accepts a value only in the type that the signature declares (`bad_cmd_get`).
    private func badType(_ name: String) -> CommandError {
        CommandError(.invalid, "bad or missing field '\(name)'")
    }
}

/// Any JSON value that is not an object.
private struct NoObject: Decodable {
    init(from decoder: any Decoder) throws {
        guard (try? decoder.container(keyedBy: Keys.self)) != nil else { return }
        throw DecodingError.dataCorrupted(
            DecodingError.Context(codingPath: [], debugDescription: "it is an object"))
    }

    private enum Keys: CodingKey {}
}
