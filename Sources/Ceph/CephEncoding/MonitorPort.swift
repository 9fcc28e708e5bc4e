/// The default ports of monitors (src/include/msgr.h).
public enum MonitorPort {
    /// `CEPH_MON_PORT_IANA`: msgr v2.
    public static let msgr2: UInt16 = 3300
    /// `CEPH_MON_PORT_LEGACY`: msgr v1.
    public static let legacy: UInt16 = 6789
}

extension EntityAddress {
    /// The same host with another protocol and port.
    public func with(kind: Kind, port: UInt16) -> EntityAddress {
        var copy = with(kind: kind)
        copy.socket.port = port
        return copy
    }

    /// This address, with the default monitor port for its protocol if it has no port.
    public var atItsUsualPort: EntityAddress {
        guard socket.port == 0 else { return self }
        switch kind {
        case .msgr2: return with(kind: .msgr2, port: MonitorPort.msgr2)
        case .legacy: return with(kind: .legacy, port: MonitorPort.legacy)
        default: return self
        }
    }

    /// The addresses of a monitor that is configured with this address (`make_mon_addrs`). An address without
    /// a port yields both protocols at their default ports.
    public var asMonitors: EntityAddressVector {
        var address = self
        address.nonce = 0
        switch socket.port {
        case 0: return address.atMonitorPorts
        case MonitorPort.legacy: return EntityAddressVector([address.with(kind: .legacy)])
        default: return EntityAddressVector([kind == .any ? address.with(kind: .msgr2) : address])
        }
    }

    /// The same host with both protocols at the monitors' default ports, the newer one first.
    public var atMonitorPorts: EntityAddressVector {
        EntityAddressVector([
            with(kind: .msgr2, port: MonitorPort.msgr2), with(kind: .legacy, port: MonitorPort.legacy),
        ])
    }
}
