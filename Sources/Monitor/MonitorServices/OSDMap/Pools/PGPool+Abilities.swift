import CephPlacement

/// The flags and counts by which a pool tells clients what it can do, once the osdmap requires OSDs of 21.
extension PGPool {
    /// - Parameter code: nil for a replicated pool.
    mutating func declareAbilities(code: ErasureCode?) {
        declareLayout(code: code)
        if isReplicated || allowsECOptimizations, !flags.contains(.crimson) { flags.insert(.splitReads) }
    }

    /// The part that an upgrade gives to existing pools.
    mutating func declareLayout(code: ErasureCode?) {
        if let code, dataShardCount == nil, codingShardCount == nil {
            dataShardCount = UInt8(clamping: code.dataChunks)
            codingShardCount = UInt8(clamping: code.codingChunks)
        }
        if isReplicated || allowsECOptimizations && !flags.contains(.crimson) { flags.insert(.supportsOmap) }
    }
}
