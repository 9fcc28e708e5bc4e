import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The OSD map epochs that a single monitor committed before any OSD had connected.
///
/// An OSD that arrives with such an epoch got it from monitors that kept running after this store was copied, so its
/// map has diverged. The OSD notices when the next incremental yields the wrong checksum, and requests a full map
/// (`request_full_map` in src/osd/OSD.cc). With that map it would delete every pool that this store lacks.
struct UnseenEpochs {
    static let key = StoreKey(StorePrefix.monitor, "osdmap_unseen")

    private(set) var ranges: [ClosedRange<UInt32>] = []
    /// The OSDs seen since this monitor started, each with its initial epoch if that epoch is suspect.
    private var seenOSDs: [Int32: UInt32?] = [:]

    var hasSeenOSDs: Bool { !seenOSDs.isEmpty }

    mutating func add(_ epoch: UInt32) {
        if let last = ranges.last, last.upperBound >= epoch || last.upperBound == epoch &- 1 {
            ranges[ranges.count - 1] = min(last.lowerBound, epoch)...epoch
        } else {
            ranges = ranges.suffix(15) + [epoch...epoch]
        }
    }

    /// Records an OSD's newest epoch on first contact. Its later maps come from this monitor.
    mutating func noteContact(_ osd: Int32, with epoch: UInt32) {
        guard seenOSDs[osd] == nil else { return }
        seenOSDs[osd] = .some(ranges.contains { $0.contains(epoch) } ? epoch : nil)
    }

    /// Whether an OSD's request for full maps from `epoch` shows that its previous map has diverged.
    func hasDiverged(_ osd: Int32, askingFor epoch: UInt32) -> Bool {
        guard let entry = seenOSDs[osd], let suspectEpoch = entry else { return false }
        return epoch == suspectEpoch &+ 1
    }

    /// Clears all suspicion, so that OSDs may follow this store.
    mutating func trustAll() { for osd in seenOSDs.keys { seenOSDs[osd] = .some(nil) } }

    /// The ranges in their stored format, such as `21-30,35-35`, so that they survive a restart.
    var stored: ByteBuffer {
        ByteBuffer(cephText: ranges.map { "\($0.lowerBound)-\($0.upperBound)" }.joined(separator: ","))
    }

    /// Replaces the ranges by stored ones. The OSDs that were seen stay known.
    mutating func restore(from value: ByteBuffer) {
        ranges = value.cephText.split(separator: ",").suffix(16).compactMap { word in
            let ends = word.split(separator: "-").compactMap { UInt32($0) }
            return ends.count == 2 && ends[0] <= ends[1] ? ends[0]...ends[1] : nil
        }
    }
}
