import CephCommon
import MonitorStore
import SystemPackage
import SystemSupport

/// Copies keys in order to a new database.
package struct StoreCopier {
    /// The work that is done so far.
    package struct Progress {
        package fileprivate(set) var keys: UInt64 = 0
        package fileprivate(set) var bytes: UInt64 = 0
        package fileprivate(set) var transactions: UInt64 = 0
        private let began = ContinuousClock.now

        package var seconds: Double { (ContinuousClock.now - began) / .seconds(1) }
    }

    package let engine: StoreEngine
    private let options: StoreOptions
    private let keysPerTransaction: Int
    /// Whether the copy stops before it fills its disk.
    var leavesHeadroom = false
    package private(set) var liveData = LiveData()
    package private(set) var progress = Progress()

    package init(engine: StoreEngine, options: StoreOptions, keysPerTransaction: Int = 128) {
        self.engine = engine
        self.options = options
        self.keysPerTransaction = keysPerTransaction
    }

    /// The number and size of the copied keys.
    package var extent: String { "\(progress.keys) keys (\(CephUnits.bytes(progress.bytes)))" }

    /// - Parameter report: called after each transaction.
    package mutating func run(
        from cursor: any StoreCursor, to database: String, report: (Progress) throws -> Void = { _ in }
    ) throws {
        let builder = try engine.build(database, options: options)
        var nextCheck: UInt64 = 0
        try cursor.seekToFirst()
        repeat {
            try Interruption.check()
            if leavesHeadroom, progress.bytes >= nextCheck {
                try Self.requireHeadroom(for: database)
                nextCheck = progress.bytes + 1 << 20
            }
            var count = 0
            while cursor.isValid && count < keysPerTransaction {
                let (key, value) = (cursor.rawKey, cursor.rawValue)
                try builder.put(key, value)
                liveData.add(key, value)
                progress.bytes += UInt64(value.count)
                count += 1
                try cursor.next()
            }
            if !cursor.isValid { try builder.finish() }
            progress.keys += UInt64(count)
            progress.transactions += 1
            try report(progress)
        } while cursor.isValid
    }

    /// Fails if the disk of a new database is nearly full.
    static func requireHeadroom(for database: String) throws {
        let available = try FileSystemSpace(of: FileSystem.parent(of: database)).available
        guard available >= CompactionSpace.headroom else { throw SystemError("write", database, .noSpace) }
    }
}
