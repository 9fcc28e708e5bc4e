import CephCluster
import CephEncoding

extension ConfigOption {
    /// An option that a manager's module declares (`MgrMonitor::find_module_option`), with its full name,
    /// `mgr/MODULE/OPTION`.
    /// - Parameter siblings: the names of the module's options. Any others belong to Ceph itself.
    init(_ option: ModuleOption, ofModule module: String, siblings: some Collection<String>) {
        let types = ConfigOption.ValueType.moduleOrder
        let levels: [Level] = [.basic, .advanced, .dev]
        let type = types.indices.contains(Int(option.type)) ? types[Int(option.type)] : .str
        let level = levels.indices.contains(Int(option.level)) ? levels[Int(option.level)] : .unknown
        self.init("mgr/\(module)/\(option.name)", type: type, level: level)
        flags = Flags(rawValue: option.flags).union(.mgr)
        summary = option.summary
        details = option.details
        tags = Array(option.tags)
        seeAlso = option.seeAlso.map { siblings.contains($0) ? "mgr/\(module)/\($0)" : $0 }
        if !option.defaultValue.isEmpty, let value = try? parse(option.defaultValue) { defaultValue = value }
        if !option.minimum.isEmpty, !option.maximum.isEmpty, let least = try? parse(option.minimum),
            let most = try? parse(option.maximum)
        {
            minimum = least
            maximum = most
        }
        allowedValues = Array(option.allowedValues)
    }
}

extension ConfigOption.ValueType {
    /// The value types in the order of `Option::type_t`.
    fileprivate static let moduleOrder: [ConfigOption.ValueType] = [
        .uint, .int, .str, .float, .bool, .addr, .addrvec, .uuid, .size, .secs, .millisecs,
    ]
}

extension [String: ConfigOption] {
    /// The module option `mgr/MODULE/OPTION`, or its form for a single manager, `mgr/MODULE/INSTANCE/OPTION`. That form
    /// keeps its own name, so that the values of several managers do not replace each other.
    func option(named name: String) -> ConfigOption? {
        if let option = self[name] { return option }
        let parts = name.split(separator: "/", maxSplits: 3, omittingEmptySubsequences: false)
        guard parts.count == 4, var option = self["\(parts[0])/\(parts[1])/\(parts[3])"] else { return nil }
        option.name = name
        return option
    }
}

extension ConfigService {
    /// The options of all modules of the active manager, by full name.
    var moduleOptions: [String: ConfigOption] {
        var found: [String: ConfigOption] = [:]
        for module in managerModules() {
            let siblings = module.options.map(\.key)
            for (_, declared) in module.options {
                let option = ConfigOption(declared, ofModule: module.name, siblings: siblings)
                found[option.name] = option
            }
        }
        return found
    }
}
