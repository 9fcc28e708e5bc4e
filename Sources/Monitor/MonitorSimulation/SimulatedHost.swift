import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import Monitor

/// One host: its disk, its clocks, and the process that runs on it, if one does.
final class SimulatedHost {
    let index: Int
    let name: String
    private(set) var addresses: EntityAddressVector
    let disk = SimulatedDisk()
    var process: SimulatedProcess?
    /// The offset of the host's wall clock from true time, in nanoseconds.
    var clockError: Int64 = 0
    /// The factor by which the host's disk is slowed down.
    var diskSlowness: Int64 = 1
    /// No write completes before this time.
    var diskStalledUntil: Int64 = 0
    var isDiskFull = false
    /// Whether the host's next sync fails with an I/O error.
    var failsNextSync = false
    var corruption: StoreCorruption?
    /// Whether `disk` is the incomplete copy that is to replace a corrupt store.
    var isRebuilding = false
    /// The end of passing read errors, which last that long in a run without self-repair.
    var readErrorsEnd: Int64 = 0
    var hasLostStore: Bool { corruption != nil || isRebuilding }
    /// Whether a copy of the store would meet a corrupt block.
    var hasLatentCorruption = false
    /// Whether the monitor could run on the store that it is replacing.
    var canGoBack = false
    /// Whether the monitor has gone back to such a store.
    var hasPostponedRepair = false
    /// Whether the read errors will pass.
    var isStoreIntact = false
    /// Whether `mon rm` was sent for this monitor, and may still take effect.
    var isBeingRemoved = false
    /// The last corrupt store, and the monmap that the daemon keeps outside the store.
    var keptStore: SimulatedDisk.Copy?
    var savedMonMap: MonMap?
    var pausedUntil: Int64 = 0
    /// Since when the host's clocks are frozen.
    var frozenSince: Int64?
    private var frozenTime: Int64 = 0
    /// When the events that a pause has held back are due. They stay there if the pause is cut short.
    var eventsHeldUntil: Int64 = 0
    /// The monitor program that is installed on the host.
    var program = MonitorProgram.own
    /// Whether the monitor was removed from the monmap and is not restarted.
    var isRetired = false

    init(index: Int) {
        self.index = index
        let letters = "abcdefghi"
        name = String(letters[letters.index(letters.startIndex, offsetBy: index)])
        addresses = Self.addresses(of: "10.0.0.\(index + 1)")
    }

    /// The time for which the host's clocks have run.
    func uptime(at now: Int64) -> Int64 { (frozenSince ?? now) - frozenTime }

    func thaw(at now: Int64) { frozenTime += now - (frozenSince.take() ?? now) }

    /// Gives the host another address while its monitor is down.
    func move(to address: String) { addresses = Self.addresses(of: address) }

    /// Changes the addresses at which the host's running monitor listens.
    func listen(at new: EntityAddressVector) { addresses = new }

    private static func addresses(of address: String) -> EntityAddressVector {
        EntityAddressVector("[v2:\(address):3300/0,v1:\(address):6789/0]") ?? EntityAddressVector()
    }
}
