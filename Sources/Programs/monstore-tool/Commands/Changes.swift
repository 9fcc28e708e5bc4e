import ArgumentParser
import CephEncoding
import MonitorStore
import NIOCore
import SeededRandom
import StoreEditing
import SystemSupport

/// `set`
struct SetKey: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Sets a key to a version number or to the contents of a file.",
        usage: "monstore-tool PATH set PREFIX KEY ver N | in FILE")

    enum Kind: String, ExpressibleByArgument {
        case version = "ver"
        case file = "in"
    }

    @OptionGroup var operand: StoreDirectory
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @Argument(help: "the key within the prefix, such as last_committed") var key: String
    @Argument(help: "'ver' for a version number, 'in' for a file") var kind: Kind
    @Argument(help: "the version number or the path of the file") var value: String
    @OptionGroup var undo: UndoOption

    func run() throws {
        let bytes: ByteBuffer
        switch kind {
        case .version:
            guard let number = UInt64(value) ?? Int64(value).map({ UInt64(bitPattern: $0) }) else {
                throw ValidationError("error reading version: '\(value)' is not a number")
            }
            bytes = CephEncoder.encode(number)
        case .file:
            bytes = ByteBuffer(bytes: try FileSystem.contents(of: value))
        }
        var transaction = StoreTransaction()
        transaction.put(try settings.unescaped(prefix), try settings.unescaped(key), bytes)
        try store.change(transaction, undo)
    }
}

/// `rm`
struct Remove: StoreWritingCommand {
    static let configuration = CommandConfiguration(commandName: "rm", abstract: "Removes a key.")

    @OptionGroup var operand: StoreDirectory
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @Argument(help: "the key within the prefix, such as last_committed") var key: String
    @OptionGroup var undo: UndoOption

    func run() throws {
        let (prefix, key) = (try settings.unescaped(prefix), try settings.unescaped(key))
        // Ceph's tool counts this as success, and scripts may rely on it.
        guard try store.openForReading().value(of: StoreKey(prefix, key)) != nil else {
            return Terminal.note("key \(prefix) / \(key) does not exist; nothing was changed")
        }
        var transaction = StoreTransaction()
        transaction.erase(prefix, key)
        try store.change(transaction, undo)
    }
}

/// `rm-prefix`
struct RemovePrefix: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "rm-prefix", abstract: "Removes all keys with a prefix.")

    @OptionGroup var operand: StoreDirectory
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @OptionGroup var undo: UndoOption

    func run() throws {
        let prefix = try settings.unescaped(prefix)
        let database = try store.openForWriting()
        // The engines' libraries map or cache what they read, which a snapshot does not.
        let old = try store.openForReading()
        try undo.record(in: store.directory) { try $0.erase(prefix: prefix, of: old, in: database) }
    }
}

extension StoreArgument {
    /// Applies one transaction, and records how to undo it.
    func change(_ transaction: StoreTransaction, _ undo: UndoOption) throws {
        let database = try openForWriting()
        try undo.record(in: directory) { try $0.apply(transaction, to: database) }
    }
}

/// `random-gen`
struct RandomGen: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "random-gen",
        abstract: "Writes random keys for testing. Never use it on a production store.",
        discussion: "Keys are numbered. Transactions use the prefixes a to z in turn.")

    @OptionGroup var operand: StoreDirectory
    @Option(name: [.customShort("k"), .long], help: "keys per transaction") var numKeys: Int =
        200
    @Option(name: .shortAndLong, help: "size of each value in bytes") var size: Int = 1024
    @Option(name: .shortAndLong, help: "number of transactions") var ntrans: Int = 100
    @Option(help: "random seed, for reproducible values") var seed: UInt64?
    @OptionGroup var undo: UndoOption

    func validate() throws {
        guard numKeys >= 0, size >= 0, size <= 1 << 30, ntrans >= 0 else {
            throw ValidationError("counts and sizes must not be negative, and --size must not exceed 1 GiB")
        }
    }

    func run() throws {
        // Unlike Ceph's tool, this command creates the store if the path does not exist.
        if !FileSystem.exists(store.path) { try store.create() }
        let database = try store.openForWriting()
        try undo.record(in: store.directory) { log in
            var random = SeededRandom(seed: seed ?? UInt64.random(in: 0...UInt64.max))
            var number = 0
            for index in 0..<ntrans {
                Terminal.note("Applying trans \(index)")
                let prefix = String(UnicodeScalar(UInt8(ascii: "a") + UInt8(index % 26)))
                var transaction = StoreTransaction()
                for _ in 0..<numKeys {
                    transaction.put(prefix, String(number), random.bytes(size))
                    number += 1
                }
                try log.apply(transaction, to: database)
            }
        }
    }
}

extension SeededRandom {
    mutating func bytes(_ count: Int) -> ByteBuffer {
        var buffer = ByteBuffer()
        buffer.reserveCapacity(count + 8)
        while buffer.readableBytes < count { buffer.writeInteger(next()) }
        return buffer.getSlice(at: 0, length: count) ?? ByteBuffer()
    }
}
