import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// A monitor's access to the outside world. The daemon, the simulator, and offline answers from a store each
/// have their own. Every call is made, and every closure called back, on the one thread (or in the one turn)
/// that owns the monitor.
public protocol Environment: AnyObject {
    /// The wall clock: for times that are shown or stored, and for leases, never to measure how long
    /// something took.
    var now: UTime { get }
    /// A clock that never jumps. The daemon's begins with its process.
    var monotonicTime: Duration { get }

    /// Calls `action` once, when `delay` has passed.
    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID
    /// Cancels a timer, if it has neither fired nor been cancelled.
    func cancel(_ timer: TimerID)

    /// `count` unpredictable bytes. (The simulator takes them from its seed.)
    func randomBytes(_ count: Int) -> [UInt8]

    /// The store's contents: all transactions whose completion was called, and perhaps some of those under
    /// way.
    var store: any KeyValueReader { get }
    /// Submits a transaction. They are applied in the order of these calls. `completion` gets the error if
    /// one occurred; it is never called from within this call.
    /// - Parameter sync: whether completion means durable. Otherwise it means visible: a power failure may
    ///   still undo the transaction, but only together with all later ones. A sync covers all earlier transactions.
    func submit(_ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void)
    /// Frees the space of overwritten and erased values, of some prefixes or of the whole store.
    func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void)
    /// The sizes of the store and of its disk.
    func dataStatistics() -> DataStats
    /// The paths of the corrupt stores that self-repair has replaced and kept.
    func corruptStores() -> [String]

    /// Sends a message to a monitor, and connects to it if necessary. An undeliverable message is lost.
    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector)
    /// Sends a message on the connection that another came from.
    func send(_ message: MessageEnvelope, on connection: ConnectionID)
    /// Ends a connection.
    func close(_ connection: ConnectionID)
    /// The peer of a connection has proven its identity, by messages (msgr v1).
    func proved(_ connection: ConnectionID)
    /// How long ago the peer of a connection last said that it is there (a keepalive); nil where that isn't known.
    func silence(of connection: ConnectionID) -> Duration?
    /// Tries to connect to a monitor, with an attempt that begins no earlier than this call, also where a
    /// connection stands already. `completion` is called once, never from within this call.
    func probe(_ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void)

    /// Connects to the active manager, for ``sendToManager(_:)`` from now on. Messages from there go to
    /// `Monitor.receiveFromManager`, and the connection's end is reported to
    /// `Monitor.managerConnectionBroke`, neither from within this call.
    func connectToManager(_ addresses: EntityAddressVector)
    /// Sends a message on that connection. An undeliverable message is lost, and the end of the connection
    /// reported.
    func sendToManager(_ message: MessageEnvelope)
    /// Ends that connection, without a report.
    func disconnectFromManager()

    /// Has `work` done, on any thread, and gives its result back. It may be done, and given back, within this call.
    func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void)

    /// Writes a line to the monitor's own log. `level` is one of Ceph's debug levels (0 always, 20
    /// everything).
    func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String)
    /// Writes committed lines of the cluster log to its file and to syslog.
    func writeClusterLog(_ entries: [LogEntry])
    /// Writes one of the small files beside the store, by which ceph-mon sees when it starts what came before.
    func writeFile(_ name: String, _ text: String)
    /// The metadata of this process and its host, for `ceph mon metadata`.
    func metadata() -> DaemonMetadata
    /// The monitor's rank in the monmap has changed (-1: it is not in it). Peers know the monitor by its
    /// rank, so every connection begins anew.
    func rankChanged(to rank: Int)
    /// The monmap has this monitor at other addresses than before. It listens there from now on, and connections with other
    /// monitors begin anew.
    func move(to addresses: EntityAddressVector)
    /// The monitor gives up the addresses that it had before it moved (`Monitor.formerAddresses`).
    func leaveFormerAddresses()
    /// Gives up monitors that can't be reached and are at none of these addresses.
    func giveUpMonitors(except known: Set<EntityAddressVector>)
    /// Ends the monitor because it cannot go on: its store failed, for instance. Nothing is called
    /// afterwards.
    func shutDown(_ reason: String)
    /// The monitor is about to break a rule that data depends on (`Monitor.require`). It ends, unless this is a simulation
    /// that wants to see what comes of it.
    func goesOn(afterBreaking rule: String) -> Bool
    /// The monitor was removed from the cluster, and ends as it was told to. Nothing more is called.
    func shutDownAsRemoved(_ reason: String)
    /// The monitor has shut down, and is to start again on another store. Nothing more is called.
    func restart(for change: StoreChange)
}

extension Environment {
    // For environments with one thread.
    public func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void
    ) {
        completion(work())
    }

    // For environments without managers.
    public func connectToManager(_ addresses: EntityAddressVector) {}
    public func sendToManager(_ message: MessageEnvelope) {}
    public func disconnectFromManager() {}

    public func rankChanged(to rank: Int) {}
    public func move(to addresses: EntityAddressVector) {}
    public func leaveFormerAddresses() {}
    public func giveUpMonitors(except known: Set<EntityAddressVector>) {}
    public func writeFile(_ name: String, _ text: String) {}
    public func proved(_ connection: ConnectionID) {}
    public func silence(of connection: ConnectionID) -> Duration? { nil }
    public func goesOn(afterBreaking rule: String) -> Bool { false }
    public func shutDownAsRemoved(_ reason: String) { shutDown(reason) }
    public func corruptStores() -> [String] { [] }
    public func restart(for change: StoreChange) {
        shutDown("the store has \(change), and cannot be replaced here")
    }
}

/// The result of an attempt to connect to a monitor.
public enum PeerReachability: Sendable {
    /// A process listens at one of the addresses or more.
    case connected
    /// The host answered that no process listens at any of the addresses. Only `ECONNREFUSED` may be reported
    /// as this: elections rely on it.
    case refused
    /// No answer, no route, or anything else that leaves it open.
    case unknown
}

/// Identifies a timer until it has fired.
public struct TimerID: Hashable, Sendable {
    public let rawValue: UInt64
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// Identifies a connection. Numbers are never used again.
public struct ConnectionID: Hashable, Sendable {
    public let rawValue: UInt64
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}

/// The part of the monitor that a log line comes from (src/common/subsys.h).
public enum LogSubsystem: String, Sendable {
    case mon
    case paxos
    case auth
    case none
}
