import CephCluster
import CephEncoding
import FoundationEssentials
import NIOCore
import SystemSupport

extension MonMap {
    /// Creates a monmap from `fsid` and `mon_host` in a `ceph.conf`.
    /// - Parameter names: the monitor names in the order of `mon_host`; if empty, `a`, `b`, `c` and so on.
    init(configurationFile path: String, names: [String]) throws {
        let bytes = try FileSystem.contents(of: path)
        var options = MonitorOptions(
            identity: MonitorOptions.Identity(name: AuthEntityName(.client, "admin")), isDaemon: false)
        let file = try ConfigFile(saved: bytes)
        for warning in file.ignoredLines + options.read(file) { Terminal.note("\(path): \(warning)") }
        for (name, value) in StoreSettings.shared.general { try options.set(name, to: value, at: .cmdline) }
        func unusable(_ reason: String) -> ToolError {
            ToolError(status: 64, description: "\(path): \(reason)")
        }

        self.init()
        fsid = options.fsid
        guard !fsid.isZero else { throw unusable("no fsid in [global]") }
        let hosts = try MonHost.resolve(options.string(.mon_host), forNewCluster: true)
        guard !hosts.isEmpty else { throw unusable("no mon_host in [global]") }
        guard names.isEmpty || names.count == hosts.count else {
            throw unusable("mon_host lists \(hosts.count) monitors, but \(names.count) names were given")
        }
        created = UTime(seconds: UTime.now.seconds)
        lastChanged = created
        for (index, host) in hosts.enumerated() {
            let letter = String(UnicodeScalar(UInt8(ascii: "a") + UInt8(index % 26)))
            let name = names.isEmpty ? letter : names[index]
            guard add(MonInfo(name: name, publicAddresses: host)) else {
                throw unusable("duplicate monitor name \(name) or address \(host)")
            }
        }
        calculateLegacyRanks()
    }
}
