import ArgumentParser
import CephEncoding
import ClusterClient
import Messenger
import SystemSupport

/// The options that select the cluster, the key and the timeouts.
struct ConnectionOptions: ParsableArguments {
    @Option(
        name: [.short, .long],
        help: ArgumentHelp("The configuration file. (default: /etc/ceph/CLUSTER.conf)", valueName: "file"))
    var conf: String?
    @Option(
        name: [.short, .long],
        help: ArgumentHelp(
            "The entity to authenticate as; '--id x' means '--name client.x'.", valueName: "entity"))
    var name = "client.admin"
    @Option(help: ArgumentHelp("The cluster name, used in default paths.", valueName: "name"))
    var cluster = "ceph"
    @Option(
        name: [.short, .long], help: ArgumentHelp("The keyring file. Overrides ceph.conf.", valueName: "file")
    )
    var keyring: String?
    @Option(
        name: [.customShort("m"), .long],
        help: ArgumentHelp("The monitor addresses. Overrides ceph.conf.", valueName: "addresses"))
    var monHost: String?
    @Option(
        help: ArgumentHelp(
            "The time to connect and authenticate. (default: as --timeout)", valueName: "seconds"))
    var connectTimeout: Int?
    @Option(
        help: ArgumentHelp(
            "The time to wait for a reply; 0 waits forever. (default: 30; unlimited for 'tell')",
            valueName: "seconds"))
    var timeout: Int?
    @Flag(help: "Stay at a msgr v1 address, and let backup and follow copy the store without encryption.")
    var allowUnencrypted = false
    /// The `ceph.conf` options from the command line, which ``OptionOrder`` rewrites to `--set-option=NAME=VALUE`.
    @Option(help: .private)
    var setOption: [String] = []

    var effectiveTimeout: Int { timeout ?? CommandSession.defaultTimeout }
    var effectiveConnectTimeout: Int { connectTimeout ?? effectiveTimeout }

    /// The path of `ceph.conf`, or nil if none is given and the default file does not exist.
    var configurationPath: String? {
        let path = conf ?? Invocation.cephConfiguration
        return path ?? (FileSystem.exists(defaultPath) ? defaultPath : nil)
    }

    private var defaultPath: String { "/etc/ceph/\(cluster).conf" }

    /// The options that take precedence over `ceph.conf`.
    var overrides: [(name: String, value: String)] {
        var overrides = setOption.map { setting -> (name: String, value: String) in
            let pair = setting.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            return (String(pair[0]), String(pair.last ?? ""))
        }
        // The paths are made absolute, because a relative path in the configuration may also start at the directory of ceph.conf.
        if let keyring = keyring ?? environmentVariable("CEPH_KEYRING") {
            let files = keyring.split(separator: ",").map { FileSystem.absolute(String($0)) }
            overrides.append(("keyring", files.joined(separator: ",")))
        }
        if let monHost { overrides.append(("mon_host", monHost)) }
        return overrides
    }

    /// Reads `ceph.conf` and the keyring.
    /// - Parameter entity: overrides `--name`.
    func clientConfiguration(as entity: String? = nil) throws -> MonClientConfiguration {
        let path = configurationPath
        guard path != nil || monHost != nil else {
            throw ValidationError(
                "cannot find the monitors: \(defaultPath) does not exist; pass a configuration file with -c, or a monitor "
                    + "address with -m and a keyring with -k")
        }
        var configuration = try MonClientConfiguration(
            file: path, name: entity ?? name, cluster: cluster, overrides: overrides)
        for warning in configuration.warnings { Terminal.note(warning) }
        configuration.services.append(.mds)
        configuration.allowsUnencrypted = allowUnencrypted
        return configuration
    }
}

/// Returns the value of an environment variable, or nil if it is unset or empty.
func environmentVariable(_ name: String) -> String? {
    Invocation.variable(name).flatMap { $0.isEmpty ? nil : $0 }
}
