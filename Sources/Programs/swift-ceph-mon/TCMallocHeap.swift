import CTCMalloc
import MonitorDaemon

/// The heap of this process. As in ceph-mon, the allocator is tcmalloc: a commit allocates and frees many
/// small objects, often on different threads, and the C library's `malloc` is slower at that.
struct TCMallocHeap: ProcessHeap {
    var statistics: String {
        // With a larger buffer, tcmalloc would add a table of all size classes.
        var text = [CChar](repeating: 0, count: 2048)
        MallocExtension_GetStats(&text, Int32(text.count))
        return String(decoding: text.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
    }

    func releaseFreeMemory() { MallocExtension_ReleaseFreeMemory() }
}
