import CephCommon

extension MessageThrottle {
    /// The group `throttle-…` (src/common/Throttle.cc). The counters of `take`, which exceeds the limit, and of
    /// `get_started`, where a thread blocks, stay 0: a message that does not fit counts as a failed attempt, and waits
    /// until capacity is released.
    var counters: [PerfCounter] {
        func counter(_ name: String, _ description: String, _ value: PerfCounter.Value) -> PerfCounter {
            PerfCounter("throttle-" + self.name, name, description, value, priority: 0)
        }
        let totals = totals
        return [
            counter("val", "Bytes reserved now", .gauge(UInt64(max(0, current.bytes)))),
            counter("max", "Limit of reserved bytes", .gauge(UInt64(max(0, maximumBytes)))),
            counter("get_started", "Blocking reservations (always 0)", .counter(0)),
            counter("get", "Reservations granted", .counter(totals.taken)),
            counter("get_sum", "Bytes reserved in total", .counter(totals.takenBytes)),
            counter("get_or_fail_fail", "Reservations refused at the limit", .counter(totals.refused)),
            counter("get_or_fail_success", "Non-blocking reservations granted", .counter(totals.taken)),
            counter("take", "Reservations forced past the limit (always 0)", .counter(0)),
            counter("take_sum", "Bytes forced past the limit (always 0)", .counter(0)),
            counter("put", "Reservations released", .counter(totals.given)),
            counter("put_sum", "Bytes released in total", .counter(totals.givenBytes)),
            counter(
                "wait", "Time spent waiting for a reservation",
                .average(count: totals.woken, sum: totals.waited)),
        ]
    }
}
