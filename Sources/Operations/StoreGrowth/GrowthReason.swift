import CephCommon
import ToolAdvice

/// One reason why a store is larger than a healthy one.
package struct GrowthReason: Equatable, Sendable {
    /// The finding, with its evidence.
    package let sentence: String
    /// The next step, in which `PATH` stands for the store.
    package let advice: Advice
    /// The bytes of keys and values that the step removes; nil if no step is known to remove any.
    package let freedBytes: UInt64?
    /// The prefix from which the step removes them; nil for values that are deleted already.
    let prefix: String?
    /// The share of ``freedBytes`` that compression leaves on the disk.
    var diskShare = 1.0

    /// About how much smaller the store's files become.
    package var freedOnDisk: UInt64? { freedBytes.map { UInt64(Double($0) * diskShare) } }

    /// The effect of the step, such as "frees about 120 MiB".
    package var effect: String? {
        guard let freedBytes, let freedOnDisk else { return nil }
        let uncompressed = diskShare < 1 ? " (\(CephUnits.bytes(freedBytes)) before compression)" : ""
        let moment = prefix == nil ? "" : ", once that data is erased and the store is compacted"
        return "frees about \(CephUnits.bytes(freedOnDisk))\(uncompressed)\(moment)"
    }
}
