import CephAuth
import CephEncoding
import CephTypes
import FoundationEssentials
import NIOCore
import SystemSupport

extension MonClientConfiguration {
    /// The configuration of a client from a `ceph.conf`: `mon_host`, `keyring`, and requirements for
    /// connections.
    /// - Parameters:
    ///   - path: the configuration file; nil if `overrides` contain everything that is needed.
    ///   - name: the entity whose key is used, usually `client.admin`.
    ///   - cluster: the value of `$cluster` in file names.
    ///   - overrides: options that take precedence over the file's, such as those of a command line.
    /// - Throws: ``ClusterFileError`` if the file, its monitors or the key are missing.
    public init(
        file path: String?, name: String = "client.admin", cluster: String = "ceph",
        overrides: [(name: String, value: String)] = []
    ) throws {
        guard let entity = AuthEntityName(name) else {
            throw ClusterFileError("'\(name)' is not a user name: it needs a type, as in client.admin")
        }
        var options = try Self.options(file: path, of: entity, cluster: cluster, isDaemon: false)
        for (name, value) in overrides { try options.set(name, to: value, at: .cmdline) }
        var monitors = try MonHost.resolve(options.string(.mon_host))
        if monitors.isEmpty {
            monitors = MonHost.discover(options.string(.mon_dns_srv_name)).map(\.addresses)
        }
        guard !monitors.isEmpty else {
            throw ClusterFileError(
                "\(path ?? "the command line") names no monitor: mon_host is not set, and DNS has no SRV records for monitors"
            )
        }
        let (keyring, file) = try Self.keyring(options, path, of: entity)
        self.init(monitors: monitors, name: entity, keyring: keyring)
        keyringWarning = keyring.exposureWarning(forFile: file)
        policy = AuthPolicy(ownType: .client, options: options)
    }

    /// Reads the options that a `ceph.conf` sets for one entity.
    /// - Throws: ``ClusterFileError``
    public static func options(
        file path: String?, of name: AuthEntityName, cluster: String, isDaemon: Bool
    ) throws -> MonitorOptions {
        var options = MonitorOptions(
            identity: MonitorOptions.Identity(name: name, cluster: cluster), isDaemon: isDaemon)
        guard let path else { return options }
        let file: ConfigFile
        do {
            file = try ConfigFile(saved: Data(try contents(of: path)))
        } catch let error as ClusterFileError {
            throw error
        } catch {
            throw ClusterFileError("\(path): \(error)")
        }
        for complaint in options.read(file) { throw ClusterFileError("\(path): \(complaint)") }
        return options
    }

    private static func contents(of path: String) throws(ClusterFileError) -> [UInt8] {
        do throws(SystemError) {
            let status = try FileStatus(of: path)
            if status.isRegularFile { return try FileSystem.contents(of: path) }
            // `-c /dev/null` is the usual way to run Ceph's programs without a configuration file.
            if status.identity == (try? FileStatus(of: "/dev/null"))?.identity { return [] }
        } catch {
            throw ClusterFileError("cannot read \(path): \(error.code)")
        }
        throw ClusterFileError("cannot read \(path): not a regular file")
    }

    private static func keyring(
        _ options: MonitorOptions, _ path: String?, of entity: AuthEntityName
    ) throws -> (KeyRing, file: String) {
        let directory = FileSystem.parent(of: FileSystem.absolute(path ?? "ceph.conf"))
        let names = options.expand(options.string(.keyring)).split(separator: ",").map(String.init)
        for name in names {
            let file = name.hasPrefix("/") ? name : "\(directory)/\(name)"
            guard FileSystem.exists(file) else { continue }
            let data = try contents(of: file)
            guard let ring = try? KeyRing(bytes: ByteBuffer(bytes: data)) else {
                // The parser's error is omitted because it could reveal the key.
                throw ClusterFileError("\(file) is not a keyring, or contains a corrupt key")
            }
            guard ring.keys[entity] != nil || entity.type == .mon else {
                throw ClusterFileError(
                    "\(file) has no key for \(entity): pass the right keyring with --keyring")
            }
            return (ring, file)
        }
        throw ClusterFileError(
            "no keyring found for \(entity) (tried \(names.joined(separator: ", "))); pass one with --keyring"
        )
    }
}

/// The reason why a `ceph.conf` is not enough to reach its cluster.
public struct ClusterFileError: Error, CustomStringConvertible {
    public let description: String
    init(_ description: String) { self.description = description }
}
