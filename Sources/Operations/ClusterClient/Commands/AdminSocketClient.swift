import CephCluster
import CephCommands
import CephEncoding
import Glibc
import Messenger
import NIOCore
import SystemPackage
import SystemSupport

/// The admin socket of a daemon on this host. Using it requires neither a quorum nor a key.
package struct AdminSocketClient {
    private let path: String
    /// Seconds to wait for a reply; 0 means no limit.
    private let timeout: Int

    /// - Parameters:
    ///   - daemon: `mon.a`, or the path of its socket.
    ///   - configuration: the cluster's `ceph.conf`, if there is one.
    package init(of daemon: String, configuration: String?, cluster: String, timeout: Int) throws {
        self.timeout = timeout
        guard !daemon.contains("/") else {
            path = daemon
            return
        }
        guard let name = AuthEntityName(daemon) else {
            throw InvalidRequest(
                "invalid daemon '\(daemon)': expected a name such as mon.a, or the path of an admin socket")
        }
        let options = try MonClientConfiguration.options(
            file: configuration, of: name, cluster: cluster, isDaemon: true)
        let standard = options.expand(options.string(.admin_socket))
        path = FileSystem.exists(standard) ? standard : Self.cephadmPath(standard) ?? standard
    }

    /// Finds the socket of a cephadm container, which the host sees in a subdirectory named after the fsid.
    private static func cephadmPath(_ standard: String) -> String? {
        let (directory, file) = (FileSystem.parent(of: standard), standard.split(separator: "/").last ?? "")
        let names = (try? FileSystem.names(in: directory)) ?? []
        let found = names.filter { CephUUID($0) != nil }
            .map { (name: String) -> String in "\(directory)/\(name)/\(file)" }
            .filter(FileSystem.exists)
        return found.count == 1 ? found[0] : nil
    }

    /// Sends a command and returns its output.
    package func send(_ json: String) throws -> ByteBuffer {
        do {
            return try exchange(json)
        } catch let error as Errno {
            let cause =
                switch error {
                case .noSuchFileOrDirectory, .connectionRefused:
                    "the daemon is not running on this host; if its admin_socket is elsewhere, pass that path instead of the name"
                case .permissionDenied: "permission denied; run this as root or as the user ceph"
                case .wouldBlock: "no reply within \(timeout) s; pass --timeout 0 to wait forever"
                default: "\(error)"
                }
            throw ClientError(description: "cannot query \(path): \(cause)")
        }
    }

    /// A request ends with a zero byte. A reply begins with its length (u32, big-endian).
    private func exchange(_ json: String) throws -> ByteBuffer {
        let number = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        guard number >= 0 else { throw Errno(rawValue: errno) }
        let file = SystemPackage.FileDescriptor(rawValue: number)
        defer { try? file.close() }
        var limit = timeval(tv_sec: timeout, tv_usec: 0)
        setsockopt(number, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
        try connect(number)
        try file.writeAll(json.cephBytes + [0])
        var reply = ByteBuffer()
        var length: UInt32?
        while length.map({ reply.readableBytes < $0 }) ?? true {
            let count = try reply.writeWithUnsafeMutableBytes(minimumWritableBytes: 64 << 10) {
                try file.read(into: $0)
            }
            guard count > 0 else {
                throw ClientError(
                    description: "cannot query \(path): the daemon closed the connection; see its log")
            }
            if length == nil { length = reply.readInteger() }
        }
        return reply
    }

    private func connect(_ socket: Int32) throws {
        guard let address = sockaddr_un(path: path) else { throw Errno.fileNameTooLong }
        let result = withUnsafePointer(to: address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                Glibc.connect(socket, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        guard result == 0 else { throw Errno(rawValue: errno) }
    }
}
