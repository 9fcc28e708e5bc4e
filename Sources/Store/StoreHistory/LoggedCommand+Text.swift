import ByteText
import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import StoreContents

extension LoggedCommand {
    /// The command line, such as `ceph osd pool set rbd size 2`, with secrets masked.
    package var text: String {
        guard !isHidden else { return "(config set or config-key set: the log hides which)" }
        var rest = arguments.filter { !["prefix", "target", "format"].contains($0.name) }
        var line = ["ceph", prefix]
        // After an omitted parameter, an optional value would take that parameter's position.
        var needsNames = false
        for parameter in Self.parameters[prefix] ?? [] {
            guard let index = rest.firstIndex(where: { parameter.name == $0.name }) else {
                needsNames = true
                continue
            }
            let argument = rest.remove(at: index)
            if parameter.type == "CephBool", argument.values == ["false"] { continue }
            let isNamed =
                needsNames && !parameter.isRequired && !parameter.isList
                || !parameter.isPositional
            line += (isNamed && !argument.isFlag ? [argument.option] : []) + words(of: argument)
            if argument.isFlag || isNamed { needsNames = true }
        }
        return (line + rest.flatMap(words)).joined(separator: " ").onOneLine
    }

    private func words(of argument: Argument) -> [String] {
        if SecretText.isSecret(argument.name) || prefix.hasPrefix("config-key") && argument.name == "val" {
            return [SecretText.mask]
        }
        return argument.isFlag
            ? [argument.option] : argument.values.map(SecretText.maskingURLs).map(Escape.shellWord)
    }

    /// Each command's parameters, by prefix.
    private static let parameters = Dictionary(
        CommandTable.all[.newest].map { CommandSignature($0.signature) }.map { ($0.prefix, $0.parameters) },
        uniquingKeysWith: { $0.count > $1.count ? $0 : $1 })
}

extension LoggedCommand.Argument {
    fileprivate var option: String { "--" + name.replacing("_", with: "-") }
}

extension LoggedCommand {
    /// `client.admin (client.? 10.0.0.5:0/413): ceph osd pool set rbd size 2`
    package var line: String { "\(entity) (\(from)): \(text)".onOneLine }

    /// The seconds between the command's completion and another time.
    package func distance(to other: UTime) -> Double {
        let seconds = Double(time.seconds) - Double(other.seconds)
        return abs(seconds + (Double(time.nanoseconds) - Double(other.nanoseconds)) / 1e9)
    }
}
