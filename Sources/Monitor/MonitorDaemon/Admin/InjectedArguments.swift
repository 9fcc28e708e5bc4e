import ByteText
import CephCluster
import CephCommands
import Monitor

/// The argument of `injectargs`: options as on a command line. Valid ones count even if others are wrong
/// (src/common/config.cc, `parse_option`; src/common/ceph_argparse.cc).
struct InjectedArguments {
    /// The options with their values, in the given order.
    private(set) var settings: [(option: ConfigOption, value: String)] = []
    /// The error messages for invalid options, one per line.
    private(set) var complaints = ""
    /// Words that are not options.
    private(set) var unknown: [String] = []

    /// - Parameter texts: `--debug_mon=10 --mon_lease 7 --no_mon_compact_on_start`, split anywhere between
    ///   words.
    init(_ texts: [String]) {
        var rest = texts.flatMap { $0.split(whereSeparator: \.isCephSpace) }.map { String($0) }[...]
        while let argument = rest.popFirst() {
            let word = OptionWord(argument)
            guard word.isLong else {
                unknown.append(argument)
                continue
            }
            if let option = ConfigOptionTable.option(named: word.name) {
                if option.type == .bool {
                    addSwitch(option, word.takeSwitchValue(from: &rest))
                } else {
                    add(option, word.takeValue(from: &rest))
                }
            } else if word.attachedValue == nil, let option = ConfigOptionTable.negated(by: word.name) {
                settings.append((option, "false"))
            } else {
                unknown.append(argument)
            }
        }
    }

    /// Adds a boolean option, whose value must be `true`, `false`, `1` or `0`.
    private mutating func addSwitch(_ option: ConfigOption, _ value: String) {
        guard let truth = OptionWord.truth(of: value) else {
            complaints +=
                "Parse error parsing binary flag  --\(option.name). Expected true or false, but got '\(value)'\n"
            return complain(option, "", "")
        }
        settings.append((option, truth ? "true" : "false"))
    }

    private mutating func add(_ option: ConfigOption, _ value: String?) {
        guard let value else {
            return complain(option, "", "Option --\(option.name) requires an argument.\n")
        }
        settings.append((option, value))
    }

    /// Records the reason why an option could not be set.
    mutating func complain(
        _ option: ConfigOption, _ value: String, _ error: MonitorOptions.SetError
    ) -> ErrorNumber {
        switch error {
        case .badValue(let reason): complain(option, value, reason.description)
        case .unknownOption: complain(option, value, "")
        case .notAtRuntime(let reason):
            complain(option, value, reason)
            return .operationNotPermitted
        }
        return .invalid
    }

    private mutating func complain(_ option: ConfigOption, _ value: String, _ reason: String) {
        let reason = reason.isEmpty ? "" : " (\(reason))"
        complaints += "Parse error setting \(option.name) to '\(value)' using injectargs\(reason).\n"
    }
}
