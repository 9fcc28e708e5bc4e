/// Keys outside the services' prefixes.
package enum MonitorKeys {
    /// The prefix of the monitor's own keys (`MONITOR_NAME`).
    package static let prefix = "monitor"
    package static let mkfs = "mkfs"
    package static let sync = "mon_sync"
}
