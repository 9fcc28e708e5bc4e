import CephCluster
import CephCommon
import CephEncoding
import ClusterRecovery
import Consensus
import DatabaseReader
import MonitorStore
import NIOCore
import StoreAnalysis
import SystemSupport

/// A monitor's data directory on this host.
struct LocalMonitor: Sendable {
    let name: String
    let path: String
    private(set) var isRunning = false
    private(set) var monMap: MonMap?
    private(set) var key: CryptoKey?
    /// The faults that would stop a start, each with its evidence.
    private(set) var faults: [(fault: QuorumFault, evidence: String)] = []
    private(set) var unexamined: [String] = []

    var addresses: [EntityAddress] { monMap?.monitors[name]?.publicAddresses.addresses ?? [] }

    /// Reads the directory for up to two seconds.
    init(name: String, path: String, options: MonitorOptions) {
        (self.name, self.path) = (name, path)
        key =
            FileSystem.contents(ofRegularFile: "\(path)/keyring").flatMap {
                try? KeyRing(bytes: ByteBuffer(bytes: $0))
            }?.keys[AuthEntityName(.mon)]?.key
        do {
            isRunning = try StoreHolder.find(of: "\(path)/store.db") != nil
            checkLocation()
            try checkFiles(options)
            try readStore()
        } catch let error as StoreError where error.meansLostData && !isRunning {
            faults.append((.storeCorrupt, "\(error)"))
        } catch {
            unexamined.append("the store of mon.\(name): \(error)")
        }
        // Rook's monitors have the addresses of services or pods.
        let isTranslated =
            EntityAddress(options.string(.public_bind_addr))?.socket.isBlank == false
            || Deployment(dataDirectory: path) == .rook
        if !isTranslated, let lost = addresses.first(where: { !PortProbe($0).isLocal }) {
            faults.append(
                (
                    .addressLost,
                    "its monmap has \(lost.socket.hostDescription), but no interface of this host does"
                ))
        }
    }

    private mutating func checkLocation() {
        do {
            try MonitorDirectory.refuseDanglingLink(in: path)
        } catch {
            faults.append((.storeMoved, "\(error)"))
        }
        let directory = try? MonitorDirectory(path: path)
        if let text = directory?.unfinishedMove?.description ?? directory?.scratchWarning {
            faults.append((.storeMoved, text))
        }
    }

    private mutating func checkFiles(_ options: MonitorOptions) throws {
        let (space, least): (_, Int) = (try FileSystemSpace(of: path), options.int(.mon_data_avail_crit))
        if space.total > 0, Int(Double(space.available) * 100 / Double(space.total)) <= least {
            faults.append(
                (
                    .diskFull,
                    "\(path) has \(CephUnits.bytes(space.available)) free, and mon_data_avail_crit requires more than \(least) %"
                ))
        }
        guard !isRunning, let owner = NewDataDirectory.owner(for: path) else { return }
        let files =
            [path, "\(path)/keyring", "\(path)/store.db"]
            + (try FileSystem.names(in: "\(path)/store.db")).map { "\(path)/store.db/\($0)" }
        if let file = files.first(where: { (try? FileStatus(of: $0).owner.user) ?? owner.user != owner.user })
        {
            faults.append((.wrongOwner, "\(file) does not belong to user \(owner.user)"))
        }
    }

    private mutating func readStore() throws {
        let deadline = ContinuousClock.now + .seconds(2)
        let store = try SnapshotStore(path: "\(path)/store.db")
        monMap = try StoredMonMap(in: store).map
        // A monitor with cipher settings prefers the key in its store, which a rotation has made newer than the keyring.
        if monMap?.hasCiphers == true, let version = try store.version("auth", "last_committed") {
            key = try MapVersions(reader: store).auth(version).keys.secrets[AuthEntityName(.mon)]?.key ?? key
        }
        guard !isRunning else { return }
        try store.forEach { _, _, _ in ContinuousClock.now < deadline }
        if ContinuousClock.now >= deadline {
            unexamined.append("the rest of the store of mon.\(name); run 'monstore-tool \(path) check'")
        }
    }
}
