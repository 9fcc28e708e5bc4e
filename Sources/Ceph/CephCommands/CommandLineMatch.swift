import CephCluster

/// The reason why a command line does not match a signature.
enum CommandLineMismatch: Error {
    /// The line is meant for another command: a literal word differs or is missing, or required values are.
    case otherCommand
    /// The line is meant for this command but contains an error.
    case wrong(String)
}

/// Matches words against the parts of one signature, in order. `--name value` and `--name=value` may appear anywhere.
struct CommandLineMatch {
    private(set) var values: [String: CommandValue] = [:]
    private let named: [String: CommandParameter]
    private var rest: ArraySlice<String>
    /// Whether the command is `injectargs`, whose values themselves start with `--`.
    private let isInjection: Bool
    /// The number of words and values matched so far.
    private var count = 0
    /// The reason why an optional parameter rejected the next word; reported if no later parameter takes it.
    private var passedOver: String?

    /// - Throws: ``CommandLineMismatch``
    init(_ signature: CommandSignature, _ words: [String]) throws {
        named = Dictionary(signature.parameters.map { ($0.name, $0) }, uniquingKeysWith: { $1 })
        rest = words[...]
        isInjection = words.first == "injectargs"
        for part in signature.parts {
            switch part {
            case .word(let word): try take(word)
            case .parameter(let parameter): try take(parameter)
            }
        }
        guard count >= signature.parts.count(where: \.isRequired) else {
            throw CommandLineMismatch.otherCommand
        }
        guard rest.isEmpty else {
            throw CommandLineMismatch.wrong(
                passedOver ?? "unexpected argument '\(rest.joined(separator: " "))'")
        }
    }

    private mutating func take(_ word: String) throws {
        while try takeNamed() != nil {}
        guard rest.popFirst() == word else { throw CommandLineMismatch.otherCommand }
        count += 1
    }

    private mutating func take(_ parameter: CommandParameter) throws {
        var taken = 0
        while taken == 0 || parameter.isList {
            if let name = try takeNamed() {
                if name == parameter.name { taken += 1 }
                continue
            }
            guard let word = rest.first else {
                guard parameter.isRequired, values[parameter.name] == nil else { return }
                let choices = parameter.hasManyChoices ? ": \(parameter.choices.joined(separator: ", "))" : ""
                throw CommandLineMismatch.wrong("\(parameter.usage) is missing\(choices)")
            }
            guard parameter.isPositional, !word.hasPrefix("--") || isInjection || parameter.takesSwitch(word)
            else {
                throw CommandLineMismatch.wrong(complaint(about: word))
            }
            do {
                store(try parameter.values(of: word), for: parameter)
            } catch let unfit as InvalidWord {
                guard !parameter.isRequired else { throw CommandLineMismatch.wrong(unfit.reason) }
                passedOver = unfit.reason
                return
            }
            rest.removeFirst()
            passedOver = nil
            taken += 1
        }
    }

    /// Takes the next word, and its value, if it names a parameter.
    /// - Returns: the parameter's name.
    private mutating func takeNamed() throws -> String? {
        guard let word = rest.first, word.hasPrefix("--") else { return nil }
        let option = OptionWord(word)
        guard let parameter = named[option.name] else { return nil }
        let text: String
        if let value = option.attachedValue {
            guard !value.isEmpty else { throw CommandLineMismatch.wrong("\(word) needs a value") }
            text = value
            rest.removeFirst()
        } else if parameter.type == "CephBool" {
            text = "true"
            rest.removeFirst()
        } else {
            // With no value after it, treat the word as a value itself: some flags are declared as choices.
            guard rest.count > 1 else { return nil }
            text = rest[rest.startIndex + 1]
            rest.removeFirst(2)
        }
        do {
            store(try parameter.values(of: text, isNamed: true), for: parameter)
        } catch let unfit as InvalidWord {
            throw CommandLineMismatch.wrong(unfit.reason)
        }
        return parameter.name
    }

    private mutating func store(_ new: [CommandValue], for parameter: CommandParameter) {
        count += 1
        guard parameter.isList else {
            values[parameter.name] = new.last
            return
        }
        values[parameter.name] = CommandValue(list: (values[parameter.name]?.elements ?? []) + new)
    }

    private func complaint(about word: String) -> String {
        guard word.hasPrefix("--") else { return "unexpected argument '\(word)'" }
        if named[String(word.dropFirst(2).replacing("-", with: "_"))] != nil {
            return "\(word) needs a value"
        }
        let options = named.keys.map { "--" + $0.replacing("_", with: "-") }.sorted()
        let near = options.suggestion(for: word, quote: "").map { "; \($0)" } ?? ""
        return "there is no option \(word)\(near)"
    }
}

extension CommandParameter {
    /// Whether a word that starts with `--` may be this parameter's value. Before release 14, flags were choices.
    fileprivate func takesSwitch(_ word: String) -> Bool {
        type == "CephChoices"
            || [
                "--yes-i-really-mean-it", "--yes-i-really-really-mean-it",
                "--yes-i-really-really-mean-it-not-faking", "--force",
            ].contains(word)
    }
}

extension CommandValue {
    fileprivate var elements: [CommandValue] {
        switch self {
        case .strings(let values): values.map(CommandValue.string)
        case .ints(let values): values.map(CommandValue.int)
        case .floats(let values): values.map(CommandValue.float)
        default: [self]
        }
    }

    fileprivate init(list: [CommandValue]) {
        let ints = list.compactMap { if case .int(let value) = $0 { value } else { nil } }
        let floats = list.compactMap { if case .float(let value) = $0 { value } else { nil } }
        if ints.count == list.count {
            self = .ints(ints)
        } else if floats.count == list.count {
            self = .floats(floats)
        } else {
            self = .strings(list.map(\.text))
        }
    }
}
