/// The layout of an operation or annotation in a write batch, determined by its type byte.
struct BatchOperation {
    /// The `EntryKind` that the operation has in a table; nil for an annotation.
    private(set) var entry: UInt8?
    private(set) var hasColumnFamily = false
    private(set) var hasKey = true
    private(set) var hasValue = false

    /// The two-phase commit markers of RocksDB's TransactionDB.
    static let inTwoSteps: Set<UInt8> = [0x09, 0x0a, 0x0b, 0x0c, 0x12, 0x13, 0x15]

    /// Returns nil for an unknown type.
    init?(type: UInt8) {
        switch type {
        case 0x00: entry = EntryKind.deletion
        case 0x01: (entry, hasValue) = (EntryKind.value, true)
        case 0x02: (entry, hasValue) = (EntryKind.merge, true)
        case 0x03: break  // a remark of the program that wrote the batch
        case 0x04: (entry, hasColumnFamily) = (EntryKind.deletion, true)
        case 0x05: (entry, hasColumnFamily, hasValue) = (EntryKind.value, true, true)
        case 0x06: (entry, hasColumnFamily, hasValue) = (EntryKind.merge, true, true)
        case 0x07: entry = EntryKind.singleDeletion
        case 0x08: (entry, hasColumnFamily) = (EntryKind.singleDeletion, true)
        case 0x0d: hasKey = false  // does nothing
        case 0x0e, 0x0f:
            (entry, hasColumnFamily, hasValue) = (EntryKind.rangeDeletion, type == 0x0e, true)
        // Each remaining kind has a variant with a column family; tables use only the type without one.
        case 0x10, 0x11: (entry, hasColumnFamily, hasValue) = (0x11, type == 0x10, true)
        case 0x16, 0x17: (entry, hasColumnFamily, hasValue) = (0x16, type == 0x17, true)
        case 0x18, 0x19: (entry, hasColumnFamily, hasValue) = (0x18, type == 0x19, true)
        default: return nil
        }
    }
}
