import Glibc
import SystemSupport

/// A monitor's process on this host.
struct MonitorProcess {
    let pid: pid_t

    init(pidFile: String) throws {
        guard let text = FileSystem.text(of: pidFile),
            let pid = pid_t(text.split(whereSeparator: \.isWhitespace).joined(separator: " ")), pid > 1
        else { throw BenchError("cannot read a pid from \(pidFile)") }
        self.pid = pid
    }

    /// The user and system time of all threads.
    var cpuMilliseconds: Double? {
        guard let stat = FileSystem.text(of: "/proc/\(pid)/stat") else { return nil }
        // Skip the command name, which is in parentheses and can contain spaces.
        let fields = stat.split(separator: ")").last?.split(separator: " ") ?? []
        guard fields.count > 12, let user = Double(fields[11]), let system = Double(fields[12]) else {
            return nil
        }
        return (user + system) * 1000 / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    /// The peak resident memory.
    var peakMegabytes: Double? {
        guard let status = FileSystem.text(of: "/proc/\(pid)/status"),
            let line = status.split(separator: "\n").first(where: { $0.hasPrefix("VmHWM") }),
            let kilobytes = line.split(whereSeparator: \.isWhitespace).dropFirst().first.flatMap({
                Double($0)
            })
        else { return nil }
        return kilobytes / 1024
    }

    /// Makes ``peakMegabytes`` start again from the present size. Returns whether the kernel allowed that.
    func resetPeakMemory() -> Bool {
        let descriptor = open("/proc/\(pid)/clear_refs", O_WRONLY)
        guard descriptor >= 0 else { return false }
        defer { close(descriptor) }
        return write(descriptor, "5", 1) == 1
    }

    /// All writes to storage, including logs.
    var writtenMegabytes: Double? {
        let line = FileSystem.text(of: "/proc/\(pid)/io")?.split(separator: "\n").first {
            $0.hasPrefix("write_bytes")
        }
        return line?.split(separator: " ").last.flatMap { Double($0) }.map { $0 / Double(1 << 20) }
    }
}
