import Monitor
import MonitorServices

/// Commands about requests.
extension AdminCommands {
    static let operationEntries: [Entry] = [
        Entry("ops", "list the requests that this monitor is handling now") { commands, call in
            call.formatted("ops") { commands.monitor.dumpOperations(to: &$0) }
        },
        Entry("dump_ops_in_flight", "same as 'ops'") { commands, call in
            call.formatted("ops") { commands.monitor.dumpOperations(to: &$0) }
        },
        Entry("dump_historic_ops_by_duration", "list recently completed requests, slowest first") {
            commands, call in
            call.formatted("historic_ops") {
                commands.monitor.operations.dumpRecent(longestFirst: true, to: &$0)
            }
        },
        Entry("dump_historic_ops", "list recently completed requests with their timelines") {
            commands, call in
            call.formatted("historic_ops") { commands.monitor.operations.dumpRecent(to: &$0) }
        },
        Entry("dump_historic_slow_ops", "list recently completed requests that were slow") { commands, call in
            call.formatted("historic_slow_ops") { commands.monitor.operations.dumpSlow(to: &$0) }
        },
    ]
}
