/// The record types of the cluster log.
enum LogRecords {
    static let all: [any CephRecord.Type] = [LogEntry.self, LogEntryKey.self, LogSummary.self]
}
