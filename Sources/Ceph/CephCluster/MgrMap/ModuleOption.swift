import CephCommon
import CephEncoding

/// `MgrMap::ModuleOption`: an option that a manager module has.
public struct ModuleOption: Hashable, Sendable {
    public var name = ""
    /// `Option::type_t` (src/common/options.h)
    public var type: UInt8 = 2
    /// `Option::level_t`
    public var level: UInt8 = 1
    /// `Option::flag_t` bits
    public var flags: UInt32 = 0
    public var defaultValue = ""
    public var minimum = ""
    public var maximum = ""
    public var allowedValues: CephSet<String> = []
    public var summary = ""
    public var details = ""
    public var tags: CephSet<String> = []
    public var seeAlso: CephSet<String> = []
    public var unknownTail = UnknownTail.none

    public init() {}

    private static let typeNames = [
        "uint", "int", "str", "float", "bool", "addr", "addrvec", "uuid", "size", "secs", "millisecs",
    ]
    private static let levelNames = ["basic", "advanced", "dev"]

    public var typeName: String {
        Self.typeNames.indices.contains(Int(type)) ? Self.typeNames[Int(type)] : "unknown"
    }
    public var levelName: String {
        Self.levelNames.indices.contains(Int(level)) ? Self.levelNames[Int(level)] : "unknown"
    }
}

extension ModuleOption: SimpleRecord {
    public static let cephTypeName = "MgrMap::ModuleOption"

    public mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
        try list.field("name", &name)
        try list.field("type", &type)
        try list.field("level", &level)
        try list.field("flags", &flags)
        try list.field("default_value", &defaultValue)
        try list.field("min", &minimum)
        try list.field("max", &maximum)
        try list.list("enum_allowed", each: "value", &allowedValues)
        try list.field("desc", &summary)
        try list.field("long_desc", &details)
        try list.list("tags", each: "tag", &tags)
        try list.list("see_also", each: "option", &seeAlso)
    }

    /// Dumps the option, with its type and level as names.
    public func dump(to formatter: inout CephFormatter) {
        formatter.string("name", name)
        formatter.string("type", typeName)
        formatter.string("level", levelName)
        formatter.int("flags", flags)
        formatter.string("default_value", defaultValue)
        formatter.string("min", minimum)
        formatter.string("max", maximum)
        formatter.strings("enum_allowed", each: "value", allowedValues)
        formatter.string("desc", summary)
        formatter.string("long_desc", details)
        formatter.strings("tags", each: "tag", tags)
        formatter.strings("see_also", each: "option", seeAlso)
    }
}
