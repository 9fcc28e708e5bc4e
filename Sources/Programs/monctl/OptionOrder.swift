import ArgumentParser
import ByteText
import CephCluster

/// Moves the global options to the front of a command line.
///
/// As with `ceph`, they may appear anywhere, but ArgumentParser stops parsing at the first word of a Ceph command.
enum OptionOrder {
    /// The options that take a value, mapped to their long names.
    private static let options = [
        "-c": "--conf", "-n": "--name", "-k": "--keyring", "-m": "--mon-host", "-f": "--format",
        "-i": "--in-file", "-o": "--out-file", "--conf": "--conf", "--name": "--name", "--id": "--id",
        "--user": "--id", "--cluster": "--cluster", "--keyring": "--keyring", "--mon-host": "--mon-host",
        "--format": "--format", "--in-file": "--in-file", "--out-file": "--out-file",
        "--connect-timeout": "--connect-timeout", "-p": "--period", "--period": "--period",
        "-W": "--watch-channel", "--watch-channel": "--watch-channel",
    ]
    /// The options without a value, mapped to their long names.
    private static let flags = [
        "-w": "--watch", "--watch": "--watch", "--watch-debug": "--watch-debug",
        "--watch-info": "--watch-info",
        "--watch-sec": "--watch-sec", "--watch-warn": "--watch-warn", "--watch-error": "--watch-error",
        "--allow-unencrypted": "--allow-unencrypted",
    ]

    /// - Parameter environment: `CEPH_ARGS`. Its options come first, so that the command line overrides them.
    /// - Returns: the global options, each as `--NAME` or `--NAME=VALUE`, and all other words.
    static func sorted(
        _ arguments: [String], after environment: String?
    ) throws -> (options: [String], words: [String]) {
        let others = (environment ?? "").split(whereSeparator: \.isCephSpace).map(String.init)
        let (first, last) = (try split(others), try split(arguments))
        return (first.options + last.options, last.words + first.words)
    }

    private static func split(_ arguments: [String]) throws -> (options: [String], words: [String]) {
        var (options, words): ([String], [String]) = ([], [])
        var rest = arguments[...]
        while var word = rest.popFirst() {
            // A short option may have its value attached, as in -fjson.
            if word.count > 2, !word.hasPrefix("--"), Self.options[String(word.prefix(2))] != nil {
                rest = [String(word.dropFirst(2))] + rest
                word = String(word.prefix(2))
            }
            if word == "--" {
                words += rest
                break
            }
            // After the first word, --timeout is a parameter of the Ceph command.
            if word == "--timeout", words.isEmpty, let value = rest.popFirst() {
                options.append("--timeout=\(value)")
                continue
            }
            let parsed = OptionWord(word)
            let name = parsed.isLong ? "--" + parsed.name.replacing("_", with: "-") : word
            func value() throws -> String {
                guard let next = parsed.takeValue(from: &rest) else {
                    throw ValidationError("\(word) requires a value")
                }
                return next
            }
            if let flag = Self.flags[name] {
                options.append(flag)
            } else if let option = Self.options[name] {
                let text = try value()
                options.append(option == "--id" ? "--name=client.\(text)" : "\(option)=\(text)")
            } else if parsed.isLong, !words.contains("injectargs"),
                let setting = ConfigOptionTable.option(named: parsed.name)
            {
                let text = setting.type == .bool ? parsed.takeSwitchValue(from: &rest) : try value()
                options.append("--set-option=\(setting.name)=\(text)")
            } else {
                words.append(word)
            }
        }
        return (options, words)
    }
}
