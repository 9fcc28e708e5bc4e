/// A state in which no osdmap is trimmed, however clean the PGs are.
package enum OSDMapTrimStop: Equatable, Sendable {
    /// `mon_debug_block_osdmap_trim` is set.
    case debugOption
    case creatingPGs(pools: [Int64])
}
