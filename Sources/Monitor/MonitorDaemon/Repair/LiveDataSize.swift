import Dispatch
import MonitorStore
import NIOConcurrencyHelpers

/// The bytes that a copy of a store would hold. The files of a store that cannot be compacted can be many times as large.
final class LiveDataSize: Sendable {
    private let database: String
    private let state = NIOLockedValueBox((bytes: UInt64?.none, isRunning: false, due: ContinuousClock.now))

    init(database: String) { self.database = database }

    /// Returns the latest result, and starts a measurement in the background if one is due. Nil until the first has ended.
    func poll() -> UInt64? {
        state.withLockedValue { state in
            if !state.isRunning, state.due <= .now {
                state.isRunning = true
                DispatchQueue.global(qos: .utility).async { [self] in update() }
            }
            return state.bytes
        }
    }

    private func update() {
        let began = ContinuousClock.now
        let bytes = measure()
        // A measurement reads all files, so it may take only a small share of the time.
        let pause = (ContinuousClock.now - began) * 20
        state.withLockedValue { $0 = (bytes, isRunning: false, due: .now + pause) }
    }

    /// Reads every key, and skips corrupt blocks. Returns the largest number if the files cannot be read. Concurrent writes
    /// may be missed, which an estimate can afford.
    func measure() -> UInt64 {
        do {
            let cursor = try SalvagedStore(path: database).makeCursor()
            var bytes: UInt64 = 0
            try cursor.seekToFirst()
            while cursor.isValid {
                bytes += UInt64(cursor.rawKey.count + cursor.rawValue.count)
                try cursor.next()
            }
            return bytes
        } catch {
            return .max
        }
    }
}
