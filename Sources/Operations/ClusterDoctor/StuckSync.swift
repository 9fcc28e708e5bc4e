import Glibc
import SystemSupport

/// Finds out from `/proc` whether a process waits for its disk. A monitor that does so answers no question about it.
enum StuckSync {
    /// The system calls `fsync` and `fdatasync`.
    #if arch(x86_64)
        private static let calls: [Substring] = ["74", "75"]
    #else
        private static let calls: [Substring] = ["82", "83"]
    #endif

    /// Whether one thread is in a sync at five moments within 0.4 s. Returns at once if none is.
    static func isSeen(in process: Int32) -> Bool {
        let directory = "/proc/\(process)/task"
        var threads = (try? FileSystem.names(in: directory)) ?? []
        for look in 0..<5 where !threads.isEmpty {
            if look > 0 { usleep(100_000) }
            threads = threads.filter { thread in
                FileSystem.text(of: "\(directory)/\(thread)/syscall").map {
                    calls.contains($0.prefix { $0 != " " })
                } ?? false
            }
        }
        return !threads.isEmpty
    }
}
