import CephEncoding

struct Lease {
    var holder: String
    var until: UTime
    var renewals: UInt32
}

extension Lease: CephCodable {
    init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2) { version, body in
            Lease(
                holder: try body.decode("holder"), until: try body.decode("until"),
                renewals: version >= 2 ? try body.decode("renewals") : 0)
        }
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.versioned(2, compatible: 1) { body in
            body.encode(holder)
            body.encode(until)
            body.integer(renewals)
        }
    }
}

func copyLease() throws {
    let lease = Lease(holder: "mon.a", until: UTime(seconds: 1_795_252_858), renewals: 3)
    let bytes = CephEncoder.encode(lease)
    let copy = try CephDecoder.decode(Lease.self, from: bytes, named: "lease")
    print("lease of \(copy.holder), renewed \(copy.renewals) times")
}
