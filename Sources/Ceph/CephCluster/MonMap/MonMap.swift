import CephEncoding

/// The monitors of a cluster and how they elect their leader (src/mon/MonMap.h).
public struct MonMap: Hashable, Sendable {
    /// `election_strategy`: how monitors choose a leader.
    public struct ElectionStrategy: RawRepresentable, Hashable, Sendable {
        public let rawValue: UInt8
        public init(rawValue: UInt8) { self.rawValue = rawValue }

        /// The lowest rank leads.
        public static let classic = ElectionStrategy(rawValue: 1)
        /// The lowest rank that is not disallowed leads.
        public static let disallow = ElectionStrategy(rawValue: 2)
        /// The best-connected monitor leads.
        public static let connectivity = ElectionStrategy(rawValue: 3)
    }

    public var epoch: UInt32 = 0
    public var fsid: CephUUID = .zero
    public var lastChanged: UTime = .zero
    public var created: UTime = .zero
    public var persistentFeatures: MonFeatures = []
    public var optionalFeatures: MonFeatures = []
    /// The monitors by name.
    public internal(set) var monitors: CephMap<String, MonInfo> = [:]
    /// Names in the order of their ranks.
    public internal(set) var ranks: [String] = []
    public var minMonRelease: CephRelease = .unknown
    /// The ranks that the last change removed.
    public var removedRanks: CephSet<UInt32> = []
    public var strategy: ElectionStrategy = .classic
    public var disallowedLeaders: CephSet<String> = []
    public var stretchModeEnabled = false
    public var tiebreakerMonitor = ""
    public var stretchMarkedDownMonitors: CephSet<String> = []
    /// The ciphers that cephx uses.
    public var ciphers = CipherSettings()
    /// Whether the map has cipher settings, which every monitor then enforces. This cannot be inferred from the release,
    /// because 19.2.6 has them too, nor from the features, because `monmaptool --create` sets none.
    public var hasCiphers: Bool { requiredFeatures.contains(.cephxAES256K) || ciphers != CipherSettings() }
    public var unknownTail = UnknownTail.none

    public init() {}

    /// The features that the whole quorum must support.
    public var requiredFeatures: MonFeatures { persistentFeatures.union(optionalFeatures) }

    /// The release whose encodings the cluster's monitors write; nil if the map does not say, like the one that Ceph's
    /// `rebuild` leaves.
    public var release: CephRelease? { minMonRelease == .unknown ? nil : encodingLevel }

    /// The level at which this map is encoded and printed without loss. It says nothing about the cluster's other records.
    package var encodingLevel: CephRelease { max(.pacific, minMonRelease) }

    public var count: Int { monitors.count }

    /// The number of monitors needed for a quorum.
    public var majority: Int { count / 2 + 1 }

    public func contains(_ name: String) -> Bool { monitors.contains(name) }

    /// The monitor that listens at this address.
    public func name(of address: EntityAddress) -> String? {
        monitors.first { $0.value.publicAddresses.addresses.contains(address) }?.key
    }

    /// The monitor that has this host and port, with any protocol.
    package func name(listeningAt socket: SocketAddress) -> String? {
        monitors.first { $0.value.publicAddresses.addresses.contains { $0.socket == socket } }?.key
    }

    /// A placeholder name for a monitor that is known only by its address.
    public static func placeholder(_ index: Int) -> String {
        let letter = Unicode.Scalar(UInt8(97 + index % 26))
        return "noname-\(letter)\(index < 26 ? "" : "\(index / 26)")"
    }

    public static func isPlaceholder(_ name: String) -> Bool { name.hasPrefix("noname-") }

    public func rank(of name: String) -> Int? { ranks.firstIndex(of: name) }

    /// The name of a rank; nil if the rank does not exist.
    public func name(ofRank rank: Int) -> String? { ranks.indices.contains(rank) ? ranks[rank] : nil }

    public func info(ofRank rank: Int) -> MonInfo? { name(ofRank: rank).flatMap { monitors[$0] } }

    /// Adds a monitor. Since nautilus it gets the last rank; before, ranks are ordered by address.
    /// - Returns: false if the name is taken.
    @discardableResult
    public mutating func add(_ info: MonInfo) -> Bool {
        guard !contains(info.name) else { return false }
        monitors[info.name] = info
        if requiredFeatures.contains(.nautilus) {
            ranks.append(info.name)
        } else {
            calculateLegacyRanks()
        }
        return true
    }

    /// Removes a monitor; higher ranks shift down by one.
    /// - Returns: false if there is no such monitor.
    @discardableResult
    public mutating func remove(_ name: String) -> Bool {
        guard monitors.removeValue(forKey: name) != nil else { return false }
        disallowedLeaders.remove(name)
        if let rank = rank(of: name) { removedRanks.insert(UInt32(clamping: rank)) }
        if requiredFeatures.contains(.nautilus) {
            ranks.removeAll { $0 == name }
        } else {
            calculateLegacyRanks()
        }
        return true
    }

    /// Gives a monitor a new name at its old rank.
    /// - Returns: false if the old name does not exist or the new name is taken.
    @discardableResult
    public mutating func rename(_ old: String, to new: String) -> Bool {
        guard !contains(new), var info = monitors.removeValue(forKey: old) else { return false }
        info.name = new
        monitors[new] = info
        if requiredFeatures.contains(.nautilus) {
            ranks = ranks.map { $0 == old ? new : $0 }
        } else {
            calculateLegacyRanks()
        }
        return true
    }

    /// Replaces a monitor's addresses.
    public mutating func setAddresses(_ addresses: EntityAddressVector, of name: String) {
        update(name) { $0.publicAddresses = addresses }
    }

    /// Changes a monitor's info, except its name.
    public mutating func update(_ name: String, _ change: (inout MonInfo) -> Void) {
        guard var info = monitors[name] else { return }
        change(&info)
        info.name = name
        monitors[name] = info
        if !requiredFeatures.contains(.nautilus) { calculateLegacyRanks() }
    }

    /// Orders the ranks by address, as before nautilus, when the map did not store them.
    public mutating func calculateLegacyRanks() {
        ranks = monitors.values.sorted { left, right in
            let (first, second) = (
                left.publicAddresses.legacyOrFront, right.publicAddresses.legacyOrFront
            )
            if EntityAddress.precedes(first, second) { return true }
            if EntityAddress.precedes(second, first) { return false }
            return String.precedes(left.name, right.name)
        }.map(\.name)
    }
}
