import CephEncoding

/// The failover and failback timers of a group's gateways, by gateway name.
public struct NVMeofTimers: Hashable, Sendable {
    public struct Timer: Hashable, Sendable {
        /// 0 if the timer is not running.
        public var started: UInt32
        public var seconds: UInt8
        /// The expiry time in milliseconds since 1970.
        public var end: UInt64

        public init(started: UInt32 = 0, seconds: UInt8 = 0, end: UInt64 = 0) {
            (self.started, self.seconds, self.end) = (started, seconds, end)
        }
    }

    /// One gateway's timers, by ANA group.
    public struct Gateway: Hashable, Sendable {
        public var timers: CephMap<UInt32, Timer> = [:]
        public var unknownTail = UnknownTail.none
        public init() {}
    }

    public var gateways: CephMap<String, Gateway> = [:]
    public var unknownTail = UnknownTail.none
    public init(_ gateways: CephMap<String, Gateway> = [:]) { self.gateways = gateways }
}

extension NVMeofTimers: CephCodable, TailKeeping {
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: "NvmeGwTimers") { _, body in
            NVMeofTimers(try body.decode("timers"))
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1, tail: unknownTail) { $0.encode(gateways) }
    }
}

extension NVMeofTimers.Gateway: CephCodable, TailKeeping {
    /// Version 1 has a timer for each of 16 groups, most of which are not running.
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2, named: "NvmeGwTimerState") { version, body in
            var gateway = Self()
            if version >= 2 {
                gateway.timers = try body.decode("data")
            } else {
                let all: [NVMeofTimers.Timer] = try body.decode("data")
                let running = all.enumerated().filter { $0.element.started != 0 }
                gateway.timers = CephMap(running.map { (UInt32($0.offset), $0.element) })
            }
            return gateway
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(2, compatible: 2, tail: unknownTail) { $0.encode(timers) }
    }
}

extension NVMeofTimers.Timer: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        started = try decoder.decode("timer_started")
        seconds = try decoder.decode("timer_value")
        end = try decoder.decode("end_time")
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(started)
        encoder.integer(seconds)
        encoder.integer(end)
    }
}
