import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// The part of a monitor that ``StoreSync`` and ``SyncProvider`` use.
protocol StoreSyncHost: ConsensusHost {
    var encodedMonMap: ByteBuffer { get }
    /// The store prefix of each service.
    var servicePrefixes: [String] { get }

    func send(_ body: any CephMessage, to addresses: EntityAddressVector)
    /// Stops probing and enters the `synchronizing` state.
    func syncStarted(isFull: Bool)
    /// Reads Paxos and all services again, because a sync has changed the store.
    func reload()
    /// Continues after a complete sync, usually by probing again.
    func syncFinished()
}
