import CephCluster
import CephEncoding
import ClusterFounding
import Messenger
import SystemSupport
import ToolAdvice

/// The cluster's `ceph.conf` and Ceph's general options, as `ceph-monstore-tool` reads them: with the section `[mon]`.
struct ClusterConfiguration {
    /// The file; nil if there is none.
    private let path: String?
    private var file = ConfigFile()
    private(set) var options = MonitorOptions(
        identity: MonitorOptions.Identity(name: AuthEntityName(.mon, "admin")), isDaemon: false)

    /// - Parameters:
    ///   - given: the value of `-c`.
    ///   - hosts: the value of `-m`.
    ///   - general: the options of the command line.
    init(path given: String?, hosts: String?, general: [(name: String, value: String)]) throws {
        let standard = "/etc/ceph/ceph.conf"
        let environment = Self.environmentOptions
        let named = given ?? environment.last { $0.name == "conf" }?.value
        path = named ?? Invocation.cephConfiguration ?? (FileSystem.exists(standard) ? standard : nil)
        if let path {
            file = try ConfigFile(saved: FileSystem.contents(of: path))
            for warning in file.ignoredLines + options.read(file) { Terminal.note("\(path): \(warning)") }
        }
        for (name, value) in environment where name != "conf" { try options.set(name, to: value, at: .env) }
        for (name, value) in general { try options.set(name, to: value, at: .cmdline) }
        if let hosts { try options.set("mon_host", to: hosts, at: .cmdline) }
    }

    /// The options in `CEPH_ARGS`. Its other words are meant for other programs.
    private static var environmentOptions: [(name: String, value: String)] {
        var rest = (Invocation.variable("CEPH_ARGS") ?? "").split(separator: " ").map(String.init)[...]
        var found: [(name: String, value: String)] = []
        while let word = rest.popFirst() {
            let parsed = OptionWord(["-m": "--mon-host", "-c": "--conf"][word] ?? word)
            let option = ConfigOptionTable.option(named: parsed.name)
            guard parsed.isLong, option != nil || parsed.name == "conf" else { continue }
            let value =
                option?.type == .bool ? parsed.takeSwitchValue(from: &rest) : parsed.takeValue(from: &rest)
            if let value { found.append((parsed.name, value)) }
        }
        return found
    }

    /// Whether clients must authenticate.
    var usesCephX: Bool { options.string(.auth_service_required).contains("cephx") }

    /// The configured monitors.
    /// - Parameter names: the names of those that are known only by their addresses, in the order of the addresses.
    func monitors(named names: [String]) throws -> MonMap {
        let source = path ?? "the command line"
        do {
            var map = try MonMap(configured: options, file: file) {
                // Without a file, nothing says that this host belongs to a cluster.
                path == nil ? [] : MonHost.discover(options, forNewCluster: true)
            }
            guard map.count > 0 else {
                throw ToolError(
                    .usage,
                    "cannot determine the monitors from \(source); pass --monmap FILE, or -c with a ceph.conf "
                        + "that sets mon_host")
            }
            try map.namePlaceholders(names)
            map.created = UTime(seconds: UTime.now.seconds)
            map.lastChanged = map.created
            return map
        } catch let error as MonMap.ConfigurationError {
            throw ToolError(.usage, "\(source): \(error)")
        }
    }
}
