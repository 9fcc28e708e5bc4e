import CTCMalloc

/// The heap of this process. It is tcmalloc's, as in Ceph's monitor: a commit makes and frees many small objects, often on
/// different threads, and the C library's `malloc` takes longer for that.
enum ProcessHeap {
    /// What is in use and what is free, in tcmalloc's words.
    static var statistics: String {
        // Given more room, it adds a table of all sizes.
        var text = [CChar](repeating: 0, count: 2048)
        MallocExtension_GetStats(&text, Int32(text.count))
        return String(decoding: text.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
    }

    /// Gives free pages back to the system.
    static func releaseFreeMemory() { MallocExtension_ReleaseFreeMemory() }
}
