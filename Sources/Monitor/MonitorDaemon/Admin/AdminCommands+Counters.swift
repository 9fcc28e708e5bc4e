import CephCommands
import CephCommon
import CephEncoding
import Monitor

/// Counters under Ceph's names (`perf …`; src/common/perf_counters.cc).
extension AdminCommands {
    static let counterEntries = currentCounterEntries + oldCounterEntries

    /// Ceph's old names for `perf dump` and `perf schema`, which are hidden from the help. collectd sends the numbers.
    private static let oldCounterEntries: [Entry] =
        ["perfcounters_dump", "1"].map { name in
            Entry(name, "") { commands, call in try commands.dumpCounters(call) { $0.dumpValue(to: &$1) } }
        }
        + ["perfcounters_schema", "2"].map { name in
            Entry(name, "") { commands, call in try commands.dumpCounters(call) { $0.dumpSchema(to: &$1) } }
        }

    private static let currentCounterEntries: [Entry] = [
        Entry("perf dump" + selection, "print perf counters: all, one group, or one counter") {
            commands, call in
            try commands.dumpCounters(call) { $0.dumpValue(to: &$1) }
        },
        Entry("perf schema", "print the type, unit and meaning of each perf counter") { commands, call in
            try commands.dumpCounters(call) { $0.dumpSchema(to: &$1) }
        },
        Entry("counter dump", "print perf counters in the format that ceph-exporter reads") {
            commands, call in
            commands.dumpLabeled(call) { $0.dumpValue(to: &$1) }
        },
        Entry("counter schema", "like 'perf schema', in the format that ceph-exporter reads") {
            commands, call in
            commands.dumpLabeled(call) { $0.dumpSchema(to: &$1) }
        },
        // As in Ceph's monitor, no counter is a histogram, and the groups are empty.
        Entry("perf histogram dump" + selection, "print perf histograms; a monitor has none") {
            commands, call in
            try commands.dumpCounters(call) { _, _ in }
        },
        Entry("perf histogram schema", "print the axes of perf histograms; a monitor has none") {
            commands, call in
            try commands.dumpCounters(call) { _, _ in }
        },
        Entry(
            "perf reset name=var,type=CephString",
            "zero the perf counters of one group, or of 'all'"
        ) { commands, call in
            let name = try call.arguments.required("var")
            let isKnown = commands.counters.reset(name)
            return call.formatted("perf reset") {
                if isKnown {
                    $0.string("success", "perf reset \(name)")
                } else {
                    $0.stream("error", "Not find: \(name)")
                }
            }
        },
    ]

    private static let selection =
        " name=logger,type=CephString,req=false name=counter,type=CephString,req=false"

    /// Dumps all groups in the format that `ceph-exporter` reads: a list of labelled counter sets per group.
    /// The monitor's counters have no labels.
    private func dumpLabeled(
        _ call: AdminCall, _ body: (PerfCounter, inout CephFormatter) -> Void
    ) -> CommandReply {
        let groups = Dictionary(grouping: counters.all, by: \.group)
        return call.formatted("perfcounter_collection") { formatter in
            for (name, counters) in groups.sorted(by: { $0.key < $1.key }) {
                formatter.array(name) { list in
                    list.object("") { group in
                        group.object("labels") { _ in }
                        group.object("counters") { for counter in counters { body(counter, &$0) } }
                    }
                }
            }
        }
    }

    /// Dumps the groups with their counters: all groups, a single one, or one counter of it.
    private func dumpCounters(
        _ call: AdminCall, _ body: (PerfCounter, inout CephFormatter) -> Void
    ) throws -> CommandReply {
        let group = try call.arguments.string("logger") ?? ""
        let name = try call.arguments.string("counter") ?? ""
        let groups = Dictionary(grouping: counters.all, by: \.group)
        return call.formatted("perfcounter_collection") { formatter in
            for (key, counters) in groups.sorted(by: { $0.key < $1.key }) where group.isEmpty || key == group
            {
                formatter.object(key) { section in
                    for counter in counters where name.isEmpty || counter.name == name {
                        body(counter, &section)
                    }
                }
            }
        }
    }
}
