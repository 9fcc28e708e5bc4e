import Dispatch
import MonitorStore
import NIOConcurrencyHelpers

/// The bytes that a copy of a store would hold. The files of a store that cannot be compacted can be many times as large.
final class LiveDataSize: Sendable {
    /// A measurement reads all files, so the pause until the next one is long.
    private static let pause = Duration.seconds(600)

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
        let bytes = measure()
        state.withLockedValue { $0 = (bytes, isRunning: false, due: .now + Self.pause) }
    }

    /// Reads every key, and skips corrupt blocks. Returns the largest number if the files cannot be read.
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
