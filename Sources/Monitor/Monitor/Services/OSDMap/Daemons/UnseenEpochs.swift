import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// The OSD map epochs that a single monitor committed before any OSD had connected.
///
/// An OSD that arrives with such an epoch got it from monitors that kept running after this store was copied, so its
/// map has diverged. The OSD notices when the next incremental yields the wrong checksum, and requests a full map
/// (`request_full_map` in src/osd/OSD.cc). With that map it would delete every pool that this store lacks.
struct UnseenEpochs {
    static let key = StoreKey(MonitorKeys.prefix, "osdmap_unseen")

    private(set) var ranges: [ClosedRange<UInt32>] = []
    /// The OSDs seen since this monitor started, each with its initial epoch if that epoch is suspect.
    private var met: [Int32: UInt32?] = [:]

    var hasMetOSDs: Bool { !met.isEmpty }

    mutating func add(_ epoch: UInt32) {
        if let last = ranges.last, last.upperBound >= epoch || last.upperBound == epoch &- 1 {
            ranges[ranges.count - 1] = min(last.lowerBound, epoch)...epoch
        } else {
            ranges = ranges.suffix(15) + [epoch...epoch]
        }
    }

    /// Records an OSD's newest epoch on first contact. Its later maps come from this monitor.
    mutating func meet(_ osd: Int32, with epoch: UInt32) {
        guard met[osd] == nil else { return }
        met[osd] = .some(ranges.contains { $0.contains(epoch) } ? epoch : nil)
    }

    /// Whether an OSD's request for full maps from `epoch` shows that its previous map has diverged.
    func isParted(_ osd: Int32, askingFor epoch: UInt32) -> Bool {
        guard let doubt = met[osd], let came = doubt else { return false }
        return epoch == came &+ 1
    }

    /// Clears all suspicion, so that OSDs may follow this store.
    mutating func trustAll() { for osd in met.keys { met[osd] = .some(nil) } }

    /// The ranges in their stored format, such as `21-30,35-35`, so that they survive a restart.
    var stored: ByteBuffer {
        ByteBuffer(string: ranges.map { "\($0.lowerBound)-\($0.upperBound)" }.joined(separator: ","))
    }

    init() {}

    init(stored value: ByteBuffer) {
        ranges = String(buffer: value).split(separator: ",").suffix(16).compactMap { word in
            let ends = word.split(separator: "-").compactMap { UInt32($0) }
            return ends.count == 2 && ends[0] <= ends[1] ? ends[0]...ends[1] : nil
        }
    }
}

extension OSDMapService {
    func loadUnseen() throws {
        if let value = try store.value(of: UnseenEpochs.key) { unseen = UnseenEpochs(stored: value) }
    }

    /// Records the pending epoch as unseen if no OSD has connected yet.
    func encodeUnseen(into transaction: inout StoreTransaction) {
        guard monitor.quorum.count == 1, !unseen.hasMetOSDs, map.osdInfos.contains(where: { $0.upFrom > 0 })
        else { return }
        unseen.add(pending.epoch)
        transaction.put(UnseenEpochs.key.prefix, UnseenEpochs.key.key, unseen.stored)
    }

    /// - Parameter epoch: the newest epoch that the OSD has.
    func meet(_ session: Session, with epoch: UInt64) {
        guard session.name.type == .osd, let osd = Int32(exactly: session.name.number) else { return }
        unseen.meet(osd, with: UInt32(clamping: epoch))
    }

    /// Whether full maps must be withheld, because the OSD would delete pools with them.
    func holdsBack(_ message: MMonGetOSDMap, _ request: Request) -> Bool {
        guard request.session.name.type == .osd, let osd = Int32(exactly: request.session.name.number),
            unseen.isParted(osd, askingFor: message.fullFirst)
        else { return false }
        prove(parted: osd, with: UInt64(message.fullFirst) - 1)
        guard isHeld else { return false }
        newerOSDs.waiting.add { [self] reason in
            guard reason != .cancelled else { return }
            do {
                try answerGetMap(message, request)
            } catch {
                environment.log(0, .mon, "osdmap: \(request.session.name) can't be answered: \(error)")
            }
        }
        return true
    }
}
