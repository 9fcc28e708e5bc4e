import CephCommon
import CephEncoding

/// Restricts a setting to a CRUSH location, a device class, or both (src/mon/ConfigMap.h).
public struct OptionMask: Hashable, Sendable {
    /// The CRUSH bucket type, such as `host` or `rack`; empty for any location.
    public var locationType = ""
    public var locationValue = ""
    /// The device class; empty for any class.
    public var deviceClass = ""

    public init() {}

    public var isEmpty: Bool { locationType.isEmpty && deviceClass.isEmpty }

    /// Parses a target such as `osd/host:box/class:ssd`, `osd.1` or `global` into a section, which may be
    /// empty, and a mask.
    /// - Returns: nil if a component is neither a mask nor a daemon type.
    public static func parse(_ who: String) -> (section: String, mask: OptionMask)? {
        var section = ""
        var mask = OptionMask()
        for part in who.split(separator: "/", omittingEmptySubsequences: false) {
            if part == "global" {
                section = "global"
            } else if let colon = part.firstIndex(of: ":") {
                let value = String(part[part.index(after: colon)...])
                if part[..<colon] == "class" {
                    mask.deviceClass = value
                } else {
                    mask.locationType = String(part[..<colon])
                    mask.locationValue = value
                }
            } else {
                guard EntityType(name: part.prefix { $0 != "." }) != nil else { return nil }
                section = String(part)
            }
        }
        return (section, mask)
    }

    /// Whether the mask applies to a daemon.
    /// - Parameters:
    ///   - location: the daemon's CRUSH location, as bucket names by type.
    ///   - deviceClass: the daemon's device class; empty for none.
    public func matches(location: [String: String], deviceClass: String) -> Bool {
        if !self.deviceClass.isEmpty, self.deviceClass != deviceClass { return false }
        return locationType.isEmpty || location[locationType] == locationValue
    }
}

extension OptionMask: CephDumpable {
    public func dump(to formatter: inout CephFormatter) {
        if !locationType.isEmpty {
            formatter.string("location_type", locationType)
            formatter.string("location_value", locationValue)
        }
        if !deviceClass.isEmpty { formatter.string("device_class", deviceClass) }
    }
}

extension OptionMask: CustomStringConvertible {
    /// The mask as text, such as `host:box/class:ssd`.
    public var description: String {
        [
            locationType.isEmpty ? nil : "\(locationType):\(locationValue)",
            deviceClass.isEmpty ? nil : "class:\(deviceClass)",
        ].compactMap(\.self).joined(separator: "/")
    }
}

/// An option's value together with the mask that restricts it.
public struct MaskedOption: Hashable, Sendable {
    public let option: ConfigOption
    public var rawValue: String
    public var mask: OptionMask

    public init(option: ConfigOption, rawValue: String, mask: OptionMask = OptionMask()) {
        self.option = option
        self.rawValue = rawValue
        self.mask = mask
    }
}

extension MaskedOption: CephDumpable {
    public func dump(to formatter: inout CephFormatter) {
        formatter.string("name", option.name)
        formatter.string("value", rawValue)
        formatter.string("level", option.level.rawValue)
        formatter.bool("can_update_at_runtime", option.canUpdateAtRuntime)
        formatter.stream("mask", mask)
        mask.dump(to: &formatter)
    }
}
