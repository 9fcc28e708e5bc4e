import CephEncoding
import StoreModel

// A committed value is permanent. If it cannot be decoded, every member exits, and so does every monitor that
// starts on that store. The leader therefore decodes each proposal first, as the members will.

extension StoreTransaction {
    /// Decodes the record that this transaction puts under a key; nil if it puts none there.
    func record<T: CephDecodable>(_ type: T.Type = T.self, _ prefix: String, _ key: String) throws -> T? {
        for case .put(let stored, let value) in operations where stored.key == key && stored.prefix == prefix
        {
            return try CephDecoder.decode(T.self, from: value, named: "\(prefix)/\(key)")
        }
        return nil
    }
}

extension PaxosService {
    /// Decodes the service's next version from a proposal.
    func next<T: CephDecodable>(_ type: T.Type = T.self, in proposal: StoreTransaction) throws -> T? {
        try proposal.record(T.self, name, String(lastCommitted + 1))
    }
}
