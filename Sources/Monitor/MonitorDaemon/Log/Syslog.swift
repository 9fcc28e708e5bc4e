import ByteText
import CephCluster
import Glibc
import SystemPackage
import SystemSupport

/// Writes directly to the syslog socket, because `syslog(3)` can block and a monitor must not.
final class Syslog: Sendable {
    private let path: String
    private let socket: FileDescriptor?

    init(path: String = "/dev/log") {
        self.path = path
        let descriptor = Glibc.socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        socket = descriptor < 0 ? nil : FileDescriptor(rawValue: descriptor)
    }

    deinit { try? socket?.close() }

    /// Sends a line of the daemon's own log.
    /// - Returns: whether syslog accepted the line.
    func write(_ line: RecentLines.Line) -> Bool {
        // As in Ceph, the facility is `user` and the priority follows the debug level.
        send(8 | (line.level < 0 ? 3 : line.level == 0 ? 5 : line.level < 5 ? 6 : 7), line.text)
    }

    /// Sends an entry of the cluster log.
    /// - Parameter facility: `daemon`, `local0` …
    /// - Returns: whether syslog accepted the entry.
    func write(_ entry: LogEntry, facility: String) -> Bool {
        let text = "\(entry.name) \(entry.rank) \(entry.sequence) : \(LogText.line(entry.message))"
        return send(Self.code(ofFacility: facility) << 3 | (entry.priority.syslogPriority ?? 7), text)
    }

    /// The code of a facility name (`string_to_syslog_facility`); an unknown name means `user`.
    static func code(ofFacility name: String) -> Int {
        let names = [
            "kern", "user", "mail", "daemon", "auth", "syslog", "lpr", "news", "uucp", "cron", "authpriv",
            "ftp",
        ]
        if let code = names.firstIndex(of: name) { return code }
        guard name.hasPrefix("local"), let number = Int(name.dropFirst(5)), (0...7).contains(number) else {
            return 1
        }
        return 16 + number
    }

    private func send(_ priority: Int, _ text: String) -> Bool {
        guard let socket else { return false }
        var seconds = time(nil)
        var parts = tm()
        localtime_r(&seconds, &parts)
        var stamp = [CChar](repeating: 0, count: 32)
        strftime(&stamp, stamp.count, "%b %e %H:%M:%S", &parts)
        let when = stamp.withUnsafeBytes { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
        return socket.send("<\(priority)>\(when) ceph-mon[\(getpid())]: \(text)", to: path)
    }
}

extension FileDescriptor {
    /// Sends a datagram to a Unix socket without blocking, and returns whether it was accepted.
    func send(_ text: String, to path: String) -> Bool {
        guard let address = sockaddr_un(path: path) else { return false }
        let bytes = text.cephBytes
        let sent = withUnsafePointer(to: address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                sendto(
                    rawValue, bytes, bytes.count, Int32(MSG_NOSIGNAL) | Int32(MSG_DONTWAIT), $0,
                    socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        return sent == bytes.count
    }
}
