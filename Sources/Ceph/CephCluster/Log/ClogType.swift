import CephEncoding

/// The severity of a cluster log entry: `clog_type` (src/common/ostream_temp.h). Encoded as a u16.
public struct ClogType: RawRepresentable, Hashable, Sendable {
    public let rawValue: UInt16
    public init(rawValue: UInt16) { self.rawValue = rawValue }

    public static let debug = ClogType(rawValue: 0)
    public static let info = ClogType(rawValue: 1)
    public static let security = ClogType(rawValue: 2)
    public static let warn = ClogType(rawValue: 3)
    public static let error = ClogType(rawValue: 4)

    /// Whether this severity is at least `level`, in Ceph's numeric order.
    public func isAtLeast(_ level: ClogType) -> Bool {
        rawValue >= level.rawValue
    }

    /// Parses a level as `log last` accepts it (`LogEntry::str_to_level`).
    public init?(level: String) {
        switch level.lowercased() {
        case "debug": self = .debug
        case "info": self = .info
        case "sec": self = .security
        case "warn", "warning": self = .warn
        case "error", "err": self = .error
        default: return nil
        }
    }

    /// `clog_type_to_string`; nil for a number that Ceph does not know.
    public var name: String? {
        switch self {
        case .debug: "debug"
        case .info: "info"
        case .warn: "warn"
        case .error: "err"
        case .security: "crit"
        default: nil
        }
    }

    /// The corresponding syslog priority (`LOG_DEBUG` is 7 … `LOG_CRIT` is 2).
    public var syslogPriority: Int? {
        switch self {
        case .debug: 7
        case .info: 6
        case .warn: 4
        case .error: 3
        case .security: 2
        default: nil
        }
    }
}

extension ClogType: CustomStringConvertible {
    /// The tag that marks this severity in a log line.
    public var description: String {
        switch self {
        case .debug: "[DBG]"
        case .info: "[INF]"
        case .security: "[SEC]"
        case .warn: "[WRN]"
        case .error: "[ERR]"
        default: "[???]"
        }
    }
}

/// The names of the log's channels.
public enum LogChannel {
    public static let cluster = "cluster"
    public static let audit = "audit"
}
