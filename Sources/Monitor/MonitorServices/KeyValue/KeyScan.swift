import CephCommands
import CephCommon
import CephEncoding
import NIOCore
import StoreModel

/// Reads config keys from a snapshot of the store, and finishes on another thread if there are many.
///
/// The snapshot is taken while the monitor holds a lease, so the reply is linearizable however late it is sent.
final class KeyScan: @unchecked Sendable {
    // Unchecked: one thread at a time uses a scan. The monitor's thread hands it over and keeps no reference.
    typealias Entry = (key: String, value: ByteBuffer)

    /// The most that the monitor's thread reads. A short scan is not worth two thread wake-ups.
    private static let inlineBytes = 256 << 10
    /// The cost of a key besides its bytes.
    private static let bytesPerKey = 256

    private let cursor: any StoreCursor
    private let keepsValues: Bool
    private var entries: [Entry] = []

    init(of store: any KeyValueReader, beginningWith prefix: String, keepsValues: Bool) throws {
        self.keepsValues = keepsValues
        cursor = try store.makeCursor(beginningWith: StoreKey(StorePrefix.configKeys, prefix).combined)
    }

    /// Reads all remaining keys on the caller's thread.
    func readAll() throws -> [Entry] {
        _ = try read(bytes: .max)
        return entries
    }

    /// Replies to `call` with the rendered keys.
    func reply(_ call: CommandCall, render: @escaping @Sendable ([Entry]) -> CommandReply) throws
        -> RequestOutcome
    {
        if try read(bytes: Self.inlineBytes) { return .reply(render(entries)) }
        let scheduler = call.context.scheduler
        scheduler.compute { [self] in
            Result { render(try readAll()) }
        } completion: { result in
            scheduler.resume(call.request) { .reply(try result.get()) }
        }
        return .later
    }

    /// Returns whether the scan is complete.
    private func read(bytes limit: Int) throws -> Bool {
        var left = limit
        while cursor.isValid {
            guard left > 0 else { return false }
            let (_, key) = StoreKey.split(cursor.rawKey)
            entries.append(
                (String(cephBytes: key), keepsValues ? ByteBuffer(bytes: cursor.rawValue) : ByteBuffer()))
            left -= Self.bytesPerKey + key.count + cursor.rawValue.count
            try cursor.next()
        }
        return true
    }
}
