import CephEncoding
import CephTypes

/// The addresses that a monitor had before it moved, and the clients that still use them because of an old
/// `ceph.conf`.
public struct FormerAddresses: Sendable {
    public private(set) var all: [EntityAddressVector] = []
    /// When a client last connected to a former address.
    private(set) var lastUse = UTime.zero
    /// When each client, such as `osd.3 at 10.0.0.3`, last connected to a former address.
    private(set) var visitors: [String: UTime] = [:]
    /// Whether the monmap has new addresses for this monitor at which it does not listen yet.
    var hasSuccessor = false
    /// Whether the file on disk is up to date.
    var isSaved = true

    /// The maximum number of entries in `visitors`.
    static let mostVisitors = 1000

    public init() {}

    mutating func add(_ addresses: EntityAddressVector, at time: UTime) {
        if !all.contains(addresses) { all.append(addresses) }
        (lastUse, isSaved) = (time, false)
    }

    /// Removes addresses to which the monitor has moved back.
    mutating func remove(_ addresses: EntityAddressVector) {
        guard all.contains(addresses) else { return }
        all.removeAll { $0 == addresses }
        if all.isEmpty { visitors = [:] }
        isSaved = false
    }

    mutating func arrived(_ visitor: String, at time: UTime) {
        (lastUse, isSaved) = (time, false)
        guard visitors[visitor] != nil || visitors.count < Self.mostVisitors else { return }
        visitors[visitor] = time
    }

    /// Forgets a client that connected to the new address, since its `ceph.conf` is now correct. A client
    /// with an old `ceph.conf` also reconnects there right after using a former address, so recent clients
    /// are kept.
    mutating func arrivedElsewhere(_ visitor: String, at time: UTime) {
        guard let last = visitors[visitor], time.since(last) > .seconds(10) else { return }
        visitors[visitor] = nil
        isSaved = false
    }
}

/// The file `former_addresses` in the data directory lets a restarted monitor keep listening at those
/// addresses.
extension FormerAddresses {
    public static let file = "former_addresses"

    public init(text: String) {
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

extension Monitor {
    private var graceOfFormer: Duration { options.duration("mon_old_address_grace") }

    /// Records the old addresses after the monitor has moved.
    func keepAddresses(_ old: EntityAddressVector, insteadOf new: EntityAddressVector) {
        formerAddresses.remove(new)
        if graceOfFormer > .zero { formerAddresses.add(old, at: environment.now) }
        saveFormerAddresses()
    }

    /// Records which address a newly authenticated peer connected to.
    func noteArrival(of session: Session) {
        guard !formerAddresses.all.isEmpty else { return }
        let now = environment.now
        let visitor = "\(session.authName) at \(session.socketAddress.socket.hostDescription)"
        if session.reached != nil {
            formerAddresses.arrived(visitor, at: now)
        } else {
            formerAddresses.arrivedElsewhere(visitor, at: now)
        }
    }

    /// Releases the former addresses once they have been unused for `mon_old_address_grace`.
    func tickFormerAddresses() {
        guard !formerAddresses.all.isEmpty else { return }
        if environment.now.since(formerAddresses.lastUse) > graceOfFormer {
            let old = formerAddresses.all.map(\.description).joined(separator: ", ")
            environment.log(
                0, .mon, "nobody comes by \(old) any more: this monitor does not listen there from now on")
            formerAddresses = FormerAddresses()
            formerAddresses.isSaved = false
            environment.leaveFormerAddresses()
        }
        saveFormerAddresses()
    }

    private func saveFormerAddresses() {
        guard !formerAddresses.isSaved else { return }
        formerAddresses.isSaved = true
        environment.writeFile(FormerAddresses.file, formerAddresses.all.isEmpty ? "" : formerAddresses.text)
    }
}
