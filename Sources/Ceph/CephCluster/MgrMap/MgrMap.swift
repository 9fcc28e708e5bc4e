import CephCommon
import CephEncoding

/// The active manager, its standbys and their modules (src/mon/MgrMap.h).
public struct MgrMap: Hashable, Sendable {
    /// A client that a module of the active manager has opened; blocklisted when the manager fails.
    public struct Client: Hashable, Sendable {
        public var name: String
        public var addresses: EntityAddressVector

        public init(name: String, addresses: EntityAddressVector) {
            self.name = name
            self.addresses = addresses
        }
    }

    public var epoch: UInt32 = 0
    public var activeAddresses = EntityAddressVector()
    /// The global id of the active manager; 0 if there is none.
    public var activeGID: UInt64 = 0
    /// Whether the active manager has finished starting.
    public var isAvailable = false
    public var activeName = ""
    /// When the active manager became active, or was lost.
    public var activeChange: UTime = .zero
    public var activeFeatures: UInt64 = 0
    /// The standbys by global id.
    public var standbys: CephMap<UInt64, MgrStandby> = [:]
    /// Modules that an operator enabled.
    public var modules: CephSet<String> = []
    /// The always-on modules, by release number.
    public var alwaysOnModules: CephMap<UInt32, CephSet<String>> = [:]
    public var availableModules: [ModuleInfo] = []
    /// The URI of each module's service, by module name.
    public var services: CephMap<String, String> = [:]
    public var lastFailureOSDEpoch: UInt32 = 0
    /// The active manager's clients, sorted by name.
    public var clients: [Client] = []
    /// `FLAG_*` bits.
    public var flags: UInt64 = 0
    /// Whether no manager may become active (`FLAG_DOWN`).
    public var isDown: Bool {
        get { flags & 1 != 0 }
        set { flags = newValue ? flags | 1 : flags & ~1 }
    }
    /// Always-on modules that an operator has disabled by force.
    public var forceDisabledModules: CephSet<String> = []
    public var unknownTail = UnknownTail.none

    public init() {}

    public func module(named name: String) -> ModuleInfo? {
        availableModules.first { $0.name == name }
    }

    /// Whether the active manager and every standby have the module.
    public func allSupport(module name: String) -> Bool {
        module(named: name) != nil
            && standbys.allSatisfy { $0.value.availableModules.contains { $0.name == name } }
    }

    public func hasDaemon(named name: String) -> Bool {
        activeName == name || standbys.contains { $0.value.name == name }
    }

    /// The names of the active manager and the standbys.
    public var allNames: CephSet<String> {
        CephSet((activeName.isEmpty ? [] : [activeName]) + standbys.values.map(\.name))
    }

    /// The always-on modules for this release or, if it has no entry, for the newest earlier release.
    public func alwaysOnModules(for release: CephRelease) -> CephSet<String> {
        let number = UInt32(release.rawValue)
        if let exact = alwaysOnModules[number] { return exact }
        guard let newest = alwaysOnModules.last, newest.key < number else { return [] }
        return newest.value
    }
}

extension MgrMap: CephRecord, TailKeeping {
    public static let cephTypeName = "MgrMap"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: Self.versions.newest, named: Self.cephTypeName) {
            version, body in
            var map = MgrMap()
            try map.decodeBody(version, &body)
            return map
        }
    }

    private mutating func decodeBody(_ version: UInt8, _ body: inout CephDecoder) throws {
        epoch = try body.decode("epoch")
        activeAddresses = try body.decode("active_addrs")
        activeGID = try body.decode("active_gid")
        isAvailable = try body.decode("available")
        activeName = try body.decode("active_name")
        standbys = try body.decode("standbys")
        if version >= 2 {
            modules = try body.decode("modules")
            if version < 6 {
                let names: CephSet<String> = try body.decode("old_available_modules")
                if version < 4 { availableModules = names.map { ModuleInfo(name: $0) } }
            }
        }
        if version >= 3 { services = try body.decode("services") }
        if version >= 4 { availableModules = try body.decode("available_modules") }
        if version >= 7 { activeChange = try body.decode("active_change") }
        if version >= 8 { alwaysOnModules = try body.decode("always_on_modules") }
        if version >= 9 { activeFeatures = try body.decode("active_mgr_features") }
        if version >= 10 { lastFailureOSDEpoch = try body.decode("last_failure_osd_epoch") }
        if version >= 11 { try decodeClients(version, &body) }
        if version >= 13 { flags = try body.decode("flags") }
        if version >= 14 { forceDisabledModules = try body.decode("force_disabled_modules") }
    }

    private mutating func decodeClients(_ version: UInt8, _ body: inout CephDecoder) throws {
        let addresses: [EntityAddressVector] = try body.decode("clients_addrs")
        let names: [String] =
            version >= 12 ? try body.decode("clients_names") : addresses.map { _ in "" }
        guard names.count == addresses.count else {
            throw body.failure("\(addresses.count) clients, but \(names.count) names")
        }
        clients = zip(names, addresses).map { Client(name: $0, addresses: $1) }
    }

    private static let versions: RecordVersions = [
        .nautilus: 8, .octopus: 11, .pacific: 12, .quincy: 13, .squid: 14,
    ]

    /// Readers from before nautilus get version 5.
    public func encode(into encoder: inout CephEncoder) {
        let hasNewerFields =
            flags != 0 && encoder.level < .quincy || !forceDisabledModules.isEmpty
            || unknownTail.isNewer(than: Self.versions)
        encoder.keepingFields(of: .squid, if: hasNewerFields) { encodeFields(into: &$0) }
    }

    private func encodeFields(into encoder: inout CephEncoder) {
        guard encoder.features.contains(.serverNautilus) else {
            return encodeBeforeNautilus(into: &encoder)
        }
        encoder.versioned(Self.versions, compatible: 6, tail: unknownTail) { body in
            body.integer(epoch)
            body.encode(activeAddresses)
            encodeActive(into: &body)
            body.encode(services)
            body.encode(availableModules)
            body.encode(activeChange)
            body.encode(alwaysOnModules)
            body.encode(activeFeatures, since: .octopus)
            body.encode(lastFailureOSDEpoch, since: .octopus)
            body.encode(clients.map(\.addresses), since: .octopus)
            body.encode(clients.map(\.name), since: .pacific)
            body.encode(flags, since: .quincy)
            body.encode(forceDisabledModules, since: .squid)
        }
    }

    private func encodeActive(into encoder: inout CephEncoder) {
        encoder.integer(activeGID)
        encoder.encode(isAvailable)
        encoder.encode(activeName)
        encoder.encode(standbys)
        encoder.encode(modules)
    }

    private func encodeBeforeNautilus(into encoder: inout CephEncoder) {
        encoder.versioned(5, compatible: 1) { body in
            body.integer(epoch)
            body.encode(activeAddresses.legacy ?? EntityAddress())
            encodeActive(into: &body)
            body.encode(CephSet(availableModules.map(\.name)))
            body.encode(services)
            body.encode(availableModules)
        }
    }
}
