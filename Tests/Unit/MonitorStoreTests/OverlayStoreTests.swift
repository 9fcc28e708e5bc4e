import CephEncoding
import MonitorStore
import NIOCore
import SeededRandom
import Testing

struct OverlayStoreTests {
    private func contents(of store: some KeyValueReader) throws -> [String] {
        var lines: [String] = []
        try store.forEach { prefix, key, value in
            lines.append(
                [prefix, key, value].map { String(decoding: $0, as: UTF8.self) }.joined(separator: " "))
            return true
        }
        return lines
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func `an overlay reads like a changed copy, and leaves its base alone`(seed: UInt64) throws {
        var random = SeededRandom(seed: seed)
        func change() -> StoreTransaction {
            var transaction = StoreTransaction()
            let (prefix, key) = (["a", "b"][Int(random.next() % 2)], "\(random.next() % 10)")
            switch random.next() % 8 {
            case 0: transaction.eraseRange(prefix, from: key, to: "7")
            case 1, 2: transaction.erase(prefix, key)
            default: transaction.put(prefix, key, ByteBuffer(string: "\(random.next())"))
            }
            return transaction
        }
        let base = MemoryStore()
        for _ in 0..<30 { try base.apply(change()) }
        let (original, copy, overlay) = (try contents(of: base), base.copy(), OverlayStore(over: base))
        for _ in 0..<30 {
            let transaction = change()
            try copy.apply(transaction)
            try overlay.apply(transaction)
            #expect(try contents(of: overlay) == contents(of: copy))
            #expect(try overlay.value(of: StoreKey("a", "3")) == copy.value(of: StoreKey("a", "3")))
        }
        #expect(try contents(of: base) == original)
    }
}
