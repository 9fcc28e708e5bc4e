import CephEncoding

extension PGPool {
    /// The mask that covers all of the pool's PG numbers, for `stableMod`.
    public var pgNumMask: UInt32 { Self.mask(pgNum) }
    public var pgpNumMask: UInt32 { Self.mask(pgpNum) }

    private static func mask(_ count: UInt32) -> UInt32 {
        guard count > 1 else { return 0 }
        return UInt32.max >> UInt32((count - 1).leadingZeroBitCount)
    }

    /// `ceph_stable_mod`: a modulo operation under which few numbers change their result when `count` grows.
    @inline(__always)
    static func stableMod(_ number: UInt32, _ count: UInt32, _ mask: UInt32) -> UInt32 {
        number & mask < count ? number & mask : number & (mask >> 1)
    }

    /// The placement seed of an object's name or locator key.
    public func hashKey(_ key: String, namespace: String = "") -> UInt32 {
        let name = key.cephBytes
        guard !namespace.isEmpty else { return hash(name) }
        return hash(namespace.cephBytes + [0x1f] + name)
    }

    private func hash(_ bytes: [UInt8]) -> UInt32 {
        switch ObjectHash(rawValue: objectHash) {
        case .linux: CephStringHash.linux(bytes)
        case .rjenkins: CephStringHash.rjenkins(bytes)
        // Ceph returns -1 for an unknown hash.
        case nil: .max
        }
    }

    /// The PG that a full 32-bit seed falls into.
    public func actualPG(_ raw: PGID) -> PGID {
        PGID(pool: raw.pool, seed: Self.stableMod(raw.seed, pgNum, pgNumMask))
    }
}
