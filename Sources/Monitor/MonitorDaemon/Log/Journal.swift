import CephCluster
import ConsensusTypes
import Glibc
import SystemPackage

/// Writes to the systemd journal, with the fields that Ceph's daemons use.
final class Journal: Sendable {
    private static let path = "/run/systemd/journal/socket"
    /// `mon.a`
    private let name: String
    private let socket: FileDescriptor?

    init(name: String) {
        self.name = name
        let descriptor = Glibc.socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        socket = descriptor < 0 ? nil : FileDescriptor(rawValue: descriptor)
    }

    deinit { try? socket?.close() }

    /// - Returns: whether the journal accepted the line.
    func write(_ line: RecentLines.Line) -> Bool {
        send([
            ("PRIORITY", line.level < 0 ? "3" : line.level == 0 ? "5" : line.level < 5 ? "6" : "7"),
            ("CEPH_PRIO", "\(line.level)"), ("CEPH_SUBSYS", line.subsystem.rawValue),
            ("THREAD", String(line.thread, radix: 16)), ("TIMESTAMP", "\(line.time)"), ("MESSAGE", line.text),
        ])
    }

    /// - Returns: whether the journal accepted the entry.
    func write(_ entry: LogEntry, channel: String) -> Bool {
        return send([
            ("PRIORITY", "\(entry.priority.syslogPriority ?? 7)"), ("CEPH_CHANNEL", channel),
            ("CEPH_RANK", "\(entry.rank)"),
            ("CEPH_SEQ", "\(entry.sequence)"), ("TIMESTAMP", "\(entry.stamp)"),
            ("MESSAGE", LogText.line(entry.message)),
        ])
    }

    /// Sends one journal entry. The values must not contain newlines.
    private func send(_ fields: [(name: String, value: String)]) -> Bool {
        guard let socket else { return false }
        var text = "SYSLOG_IDENTIFIER=ceph-mon\nCEPH_NAME=\(name)\n"
        for field in fields { text += "\(field.name)=\(field.value)\n" }
        // The monitor does not wait for a journal whose queue is full.
        return socket.send(text, to: Self.path)
    }
}
