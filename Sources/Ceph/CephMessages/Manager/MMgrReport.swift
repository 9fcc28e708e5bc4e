import CephEncoding
import NIOCore

/// A daemon's performance counters, for the manager (src/messages/MMgrReport.h).
package struct MMgrReport: CephMessage, Equatable {
    package static let type = MessageType.mgrReport
    package static let headVersion: UInt16 = 9
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.nobody

    /// The encoding of ``reports`` with no query results, task status or metrics.
    package static let noReports = reports(taskStatus: nil)

    /// Encodes ``reports`` for a daemon that has only a task status. Daemons of 16.2 send an empty map if
    /// they have no tasks.
    package static func reports(taskStatus: CephMap<String, String>?) -> ByteBuffer {
        var encoder = CephEncoder()
        encoder.count(0)
        encoder.encode(taskStatus)
        encoder.encode(false)
        return encoder.buffer
    }

    /// `PerfCounterType`
    package struct CounterType: Hashable, Sendable {
        package var path = ""
        package var text = ""
        package var nick = ""
        /// `PERFCOUNTER_…` bits (src/common/perf_counters.h).
        package var kind: UInt8 = 0
        package var priority: UInt8 = 5
        /// `unit_t`: 0 bytes, 1 none.
        package var unit: UInt8 = 0

        package init() {}
    }

    /// `DaemonHealthMetric`
    package struct HealthMetric: Hashable, Sendable {
        /// The metric's type: 0 for slow operations, 1 for PGs that wait to be created.
        package var kind: UInt8
        /// One 64-bit number, or two 32-bit numbers with the first in the lower half. For slow operations,
        /// the second is the age in seconds of the oldest.
        package var value: UInt64

        package init(kind: UInt8 = 2, value: UInt64 = 0) {
            self.kind = kind
            self.value = value
        }
    }

    package var daemonName: String
    /// Counters that are reported from now on.
    package var declaredTypes: [CounterType]
    /// The values of all declared counters, in the order of their declaration.
    package var packed: ByteBuffer
    /// Paths of counters that are no longer reported.
    package var undeclaredTypes: [String]
    package var serviceName: String
    package var daemonStatus: CephMap<String, String>?
    package var healthMetrics: [HealthMetric]
    /// The daemon's option values, as in ``MMgrOpen/config``; empty unless they have changed.
    package var config: ByteBuffer
    /// Additional reports of OSDs and MDS daemons, left undecoded: perf query results (a std::map), then task
    /// status and metrics (each a std::optional).
    package var reports: ByteBuffer

    package init(
        daemonName: String = "", declaredTypes: [CounterType] = [], packed: ByteBuffer = ByteBuffer(),
        undeclaredTypes: [String] = [], serviceName: String = "",
        daemonStatus: CephMap<String, String>? = [:], healthMetrics: [HealthMetric] = [],
        config: ByteBuffer = ByteBuffer(), reports: ByteBuffer = MMgrReport.noReports
    ) {
        self.daemonName = daemonName
        self.declaredTypes = declaredTypes
        self.packed = packed
        self.undeclaredTypes = undeclaredTypes
        self.serviceName = serviceName
        self.daemonStatus = daemonStatus
        self.healthMetrics = healthMetrics
        self.config = config
        self.reports = reports
    }
}

extension MMgrReport {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        daemonName = try decoder.decode("daemon_name")
        declaredTypes = try decoder.decode("declare_types")
        packed = try decoder.decode("packed")
        undeclaredTypes = version >= 2 ? try decoder.decode("undeclare_types") : []
        serviceName = version >= 3 ? try decoder.decode("service_name") : ""
        daemonStatus = version >= 3 ? try decoder.decode("daemon_status") : [:]
        healthMetrics = version >= 5 ? try decoder.decode("daemon_health_metrics") : []
        config = version >= 6 ? try decoder.decode("config_bl") : ByteBuffer()
        reports = decoder.rest()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(daemonName)
        encoder.encode(declaredTypes)
        encoder.encode(packed)
        encoder.encode(undeclaredTypes)
        encoder.encode(serviceName)
        encoder.encode(daemonStatus)
        encoder.encode(healthMetrics)
        encoder.encode(config)
        encoder.raw(reports)
        return Self.current
    }
}

extension MMgrReport: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        let service = serviceName.isEmpty ? source.type.name : serviceName
        var text = "mgrreport(\(service).\(daemonName) +\(declaredTypes.count)-\(undeclaredTypes.count)"
        text += " packed \(packed.readableBytes)"
        if let daemonStatus { text += " status=\(daemonStatus.count)" }
        if !healthMetrics.isEmpty { text += " daemon_metrics=\(healthMetrics.count)" }
        return text + ")"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}

extension MMgrReport.CounterType: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 3, named: "PerfCounterType") { version, body in
            var type = Self()
            type.path = try body.decode("path")
            type.text = try body.decode("description")
            type.nick = try body.decode("nick")
            type.kind = try body.decode("type")
            if version >= 2 { type.priority = try body.decode("priority") }
            if version >= 3 { type.unit = try body.decode("unit") }
            return type
        }
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.versioned(3, compatible: 1) { body in
            body.encode(path)
            body.encode(text)
            body.encode(nick)
            body.integer(kind)
            body.integer(priority)
            body.integer(unit)
        }
    }
}

extension MMgrReport.HealthMetric: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: "DaemonHealthMetric") { _, body in
            Self(kind: try body.decode("type"), value: try body.decode("value"))
        }
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { body in
            body.integer(kind)
            body.integer(value)
        }
    }
}
