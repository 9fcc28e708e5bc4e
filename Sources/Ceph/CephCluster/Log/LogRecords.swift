import CephCommon

/// The record types of the cluster log.
package enum LogRecords {
    package static let all: [any CephRecord.Type] = [LogEntry.self, LogEntryKey.self, LogSummary.self]
}
