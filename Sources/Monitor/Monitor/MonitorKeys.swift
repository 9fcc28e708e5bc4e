/// Keys outside the services' prefixes.
enum MonitorKeys {
    /// The prefix of the monitor's own keys (`MONITOR_NAME`).
    static let prefix = "monitor"
    static let mkfs = "mkfs"
    static let sync = "mon_sync"
}
