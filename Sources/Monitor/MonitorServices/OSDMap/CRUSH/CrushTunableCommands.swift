import CephCommands
import CephEncoding
import CephPlacement

/// Commands that set CRUSH tunables.
struct CrushTunableCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd crush tunables") { handler, call in
            let name = try call.arguments.string("profile") ?? ""
            return try handler.changeCrush { crush in
                guard crush.tunables.set(named: name) else {
                    throw CommandError(.invalid, "unrecognized profile '\(name)'")
                }
                try handler.service.crushValidator.checkFeatures(of: crush)
                return "adjusted tunables profile to \(name)"
            }
        },
        write("osd crush set-tunable") { handler, call in
            let name = try call.arguments.string("tunable") ?? ""
            let value = try call.arguments.requiredInt("value")
            return try handler.changeCrush { crush in
                guard name == "straw_calc_version" else {
                    throw CommandError(.invalid, "unrecognized tunable '\(name)'")
                }
                guard value == 0 || value == 1 else {
                    throw CommandError(.invalid, "value must be 0 or 1; got \(value)")
                }
                crush.tunables.strawCalcVersion = UInt8(value)
                try handler.service.crushValidator.checkFeatures(of: crush)
                return "adjusted tunable \(name) to \(value)"
            }
        },
        write("osd crush set-all-straw-buckets-to-straw2") { handler, _ in
            try handler.changeCrush { crush in
                for index in crush.buckets.indices {
                    guard case .straw(let items, _)? = crush.buckets[index]?.weights else { continue }
                    crush.buckets[index]?.weights = .straw2(items: items)
                }
                try handler.service.crushValidator.checkFeatures(of: crush)
                return ""
            }
        },
    ]
}

extension CrushTunables {
    /// Sets a profile by the name that a command uses.
    /// - Returns: whether there is such a profile.
    fileprivate mutating func set(named name: String) -> Bool {
        switch name {
        case "legacy", "argonaut": self = .legacy
        case "optimal", "default": self = .default
        default:
            guard let profile = Profile(rawValue: name) else { return false }
            set(profile)
        }
        return true
    }
}
