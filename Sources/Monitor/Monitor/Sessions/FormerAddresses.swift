import CephCluster
import CephEncoding
import ConsensusTypes
import MonitorServices

/// The addresses that a monitor had before it moved, and the clients that still use them because of an old
/// `ceph.conf`.
package struct FormerAddresses: Sendable {
    package private(set) var all: [EntityAddressVector] = []
    /// When a client last connected to a former address.
    private(set) var lastUse = UTime.zero
    /// When each client, such as `osd.3 at 10.0.0.3`, last connected to a former address.
    private(set) var visitors: [String: UTime] = [:]
    /// Whether the file on disk is up to date.
    fileprivate var isSaved = true

    /// The maximum number of entries in `visitors`.
    static let clientLimit = 1000

    package init() {}

    mutating func add(_ addresses: EntityAddressVector, at time: UTime) {
        if !all.contains(addresses) { all.append(addresses) }
        lastUse = time
        isSaved = false
    }

    /// Removes addresses to which the monitor has moved back.
    mutating func remove(_ addresses: EntityAddressVector) {
        guard all.contains(addresses) else { return }
        all.removeAll { $0 == addresses }
        if all.isEmpty { visitors = [:] }
        isSaved = false
    }

    mutating func arrived(_ client: String, at time: UTime) {
        lastUse = time
        isSaved = false
        guard visitors[client] != nil || visitors.count < Self.clientLimit else { return }
        visitors[client] = time
    }

    /// Forgets a client that connected to the new address, since its `ceph.conf` is now correct. A client
    /// with an old `ceph.conf` also reconnects there right after using a former address, so recent clients
    /// are kept.
    mutating func arrivedElsewhere(_ client: String, at time: UTime) {
        guard let last = visitors[client], time.since(last) > .seconds(10) else { return }
        visitors[client] = nil
        isSaved = false
    }
}

/// The file `former_addresses` in the data directory lets a restarted monitor keep listening at those
/// addresses.
extension FormerAddresses {
    package static let file = "former_addresses"

    package init(text: String) {
        for line in text.split(separator: "\n") {
            let words = line.split(separator: " ", maxSplits: 2).map(String.init)
            guard words.count > 1 else { continue }
            let time = UInt32(words[1]).map { UTime(seconds: $0) }
            switch words[0] {
            case "address": if let addresses = EntityAddressVector(words[1]) { all.append(addresses) }
            case "used": lastUse = time ?? .zero
            case "visitor": if words.count > 2 { visitors[words[2]] = time }
            default: break
            }
        }
    }

    var text: String {
        all.map { "address \($0)\n" }.joined() + "used \(lastUse.seconds)\n"
            + visitors.sorted { $0.key < $1.key }.map { "visitor \($0.value.seconds) \($0.key)\n" }.joined()
    }
}

/// Maintains a monitor's ``FormerAddresses`` and their file, and stops listening at them once they are unused.
final class FormerAddressKeeper: MonitorComponent {
    unowned let monitor: Monitor
    private(set) var formerAddresses = FormerAddresses()

    init(monitor: Monitor) { self.monitor = monitor }

    /// Takes over the addresses that an earlier process saved.
    func restore(_ saved: FormerAddresses) { formerAddresses = saved }

    private var grace: Duration { monitor.options.duration(.mon_old_address_grace) }

    /// Records the old addresses after the monitor has moved.
    func keep(_ old: EntityAddressVector, insteadOf new: EntityAddressVector) {
        formerAddresses.remove(new)
        if grace > .zero { formerAddresses.add(old, at: environment.now) }
        save()
    }

    /// Records which address a newly authenticated peer connected to.
    func noteArrival(of session: Session) {
        guard !formerAddresses.all.isEmpty else { return }
        let now = environment.now
        let client = "\(session.authName) at \(session.socketAddress.socket.hostDescription)"
        if session.reached != nil {
            formerAddresses.arrived(client, at: now)
        } else {
            formerAddresses.arrivedElsewhere(client, at: now)
        }
    }

    /// Releases the former addresses once they have been unused for `mon_old_address_grace`.
    func tick() {
        guard !formerAddresses.all.isEmpty else { return }
        if environment.now.since(formerAddresses.lastUse) > grace {
            let old = formerAddresses.all.map(\.description).joined(separator: ", ")
            environment.log(
                0, .mon, "no client has used \(old) for mon_old_address_grace; no longer listening there")
            formerAddresses = FormerAddresses()
            formerAddresses.isSaved = false
            environment.leaveFormerAddresses()
        }
        save()
    }

    private func save() {
        guard !formerAddresses.isSaved else { return }
        formerAddresses.isSaved = true
        environment.writeFile(FormerAddresses.file, formerAddresses.all.isEmpty ? "" : formerAddresses.text)
    }
}
