import CephCluster

/// Matches a command line against a cluster's commands, as `ceph` does (src/pybind/ceph_argparse.py), so that
/// the same words send the same JSON.
package struct CommandLineMatcher: Sendable {
    let commands: [CommandDescription]
    /// The parsed signatures of ``commands``, in the same order.
    private let signatures: [CommandSignature]
    /// The prefixes of commands that the manager handles, used only to explain why they do not match.
    let ofOthers: [String]

    package init(_ commands: [CommandDescription], ofOthers: [String] = []) {
        self.commands = commands
        signatures = commands.map { CommandSignature($0.signature) }
        self.ofOthers = ofOthers
    }

    /// The command that fits the words best, with its arguments.
    /// - Throws: ``CommandError`` (EINVAL) if none fits, with the reason where one command was clearly meant.
    package func match(_ typed: [String]) throws -> CommandArguments {
        // The user may have quoted the whole command as one argument.
        let words = (typed.first ?? "").split(separator: " ").map(String.init) + typed.dropFirst()
        for candidate in candidates(for: words) {
            do {
                let values = try CommandLineMatch(candidate.signature, words).values
                var arguments = CommandArguments(prefix: candidate.signature.prefix, values)
                // `ceph` also sends the target daemon and whether it polls.
                if candidate.flags.contains(.manager) { arguments["target"] = .strings(["mon-mgr", ""]) }
                if candidate.flags.contains(.poll) { arguments["poll"] = .bool(true) }
                return arguments
            } catch CommandLineMismatch.otherCommand {
                continue
            } catch CommandLineMismatch.wrong(let reason) {
                throw CommandError(.invalid, "\(reason)\nusage: \(candidate.signature.usage)")
            }
        }
        throw CommandError(.invalid, complaint(about: words))
    }

    /// Whether any command starts with this word.
    package func hasFamily(_ word: String) -> Bool {
        signatures.contains { ($0.prefix + " ").hasPrefix(word + " ") }
    }

    /// Whether a command's description asks for the permission to write.
    package func mayWrite(_ prefix: String) -> Bool {
        zip(commands, signatures).contains { $1.prefix == prefix && $0.requiredPermissions.contains("w") }
    }

    private struct Candidate {
        let signature: CommandSignature
        let flags: CommandDescription.Flags
        let requiredCount: Int
    }

    /// The commands that match the most words, ordered by their number of required parts, fewest first.
    private func candidates(for words: [String]) -> [Candidate] {
        guard let first = words.first else { return [] }
        var best: (score: Int, found: [Candidate]) = (2, [])
        for (command, signature) in zip(commands, signatures)
        where command.signature.hasPrefix(first) && !command.flags.contains(.obsolete) {
            let count = signature.agreement(with: words, isLastPartial: true)
            // An exact match of the last word scores higher than a prefix match.
            let isWhole = count == signature.agreement(with: words, isLastPartial: false)
            let score = 2 * count + (isWhole ? 1 : 0)
            guard score >= best.score else { continue }
            if score > best.score { best = (score, []) }
            best.found.append(
                Candidate(
                    signature: signature, flags: command.flags,
                    requiredCount: signature.parts.count(where: \.isRequired)))
        }
        return best.found.enumerated().sorted {
            ($0.element.requiredCount, $0.offset) < ($1.element.requiredCount, $1.offset)
        }.map(\.element)
    }
}

extension CommandSignature.Part {
    var isRequired: Bool {
        switch self {
        case .word: true
        case .parameter(let parameter): parameter.isRequired
        }
    }

    fileprivate var isList: Bool {
        if case .parameter(let parameter) = self { parameter.isList } else { false }
    }

    /// Whether a typed word matches this part of a signature.
    fileprivate func fits(_ word: String, isPartial: Bool) -> Bool {
        switch self {
        case .word(let own): isPartial ? own.hasPrefix(word) : own == word
        case .parameter(let parameter):
            isPartial && parameter.choices.contains { $0.hasPrefix(word) }
                || (try? parameter.values(of: word)) != nil
        }
    }
}

extension CommandSignature {
    /// The number of required parts that the words match before the first mismatch.
    /// - Parameter isLastPartial: whether the last word may be only a prefix of the expected word.
    fileprivate func agreement(with words: [String], isLastPartial: Bool) -> Int {
        var rest = words[...]
        var count = 0
        for part in parts {
            repeat {
                guard let word = rest.first else { return count }
                guard part.fits(word, isPartial: isLastPartial && rest.count == 1) else {
                    if part.isRequired { return count }
                    break
                }
                rest.removeFirst()
            } while part.isList
            if part.isRequired { count += 1 }
        }
        return count
    }
}
