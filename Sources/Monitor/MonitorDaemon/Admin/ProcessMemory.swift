import SystemSupport

/// The memory of this process, as the kernel reports it.
struct ProcessMemory {
    var resident: UInt64 = 0
    var peak: UInt64 = 0

    static var current: ProcessMemory {
        var memory = ProcessMemory()
        let text = FileSystem.text(of: "/proc/self/status") ?? ""
        for line in text.split(separator: "\n") {
            let words = line.split(whereSeparator: { " \t".contains($0) })
            guard words.count >= 2, let kilobytes = UInt64(words[1]) else { continue }
            if words[0] == "VmRSS:" { memory.resident = kilobytes &* 1024 }
            if words[0] == "VmHWM:" { memory.peak = kilobytes &* 1024 }
        }
        return memory
    }
}
