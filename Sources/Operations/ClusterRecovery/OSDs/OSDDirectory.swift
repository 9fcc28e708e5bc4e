import CephCommon
import CephEncoding
import CephPlacement
import Glibc
import NIOCore
import SystemSupport
import ToolAdvice

/// An OSD's data directory. Only `ceph-objectstore-tool` can read its maps, and only while the OSD is stopped.
struct OSDDirectory {
    let path: String
    let number: Int32

    /// Fails if the path is not an OSD's data directory.
    init?(path: String) {
        guard let bytes = FileSystem.contents(ofRegularFile: "\(path)/whoami"), bytes.count < 32,
            let number = Int32(String(cephBytes: bytes).filter { !$0.isWhitespace })
        else { return nil }
        (self.path, self.number) = (path, number)
    }

    /// The fsid of the OSD's cluster.
    var cluster: String? {
        FileSystem.contents(ofRegularFile: "\(path)/ceph_fsid").map { bytes in
            String(cephBytes: Array(bytes.prefix(64))).filter { !$0.isWhitespace }
        }
    }

    /// Whether a process holds the lock on the `fsid` file.
    var isRunning: Bool {
        guard let file = try? OpenFile(reading: "\(path)/fsid") else { return false }
        var lock = flock()
        (lock.l_type, lock.l_whence) = (Int16(F_WRLCK), Int16(SEEK_SET))
        return fcntl(file.raw, F_GETLK, &lock) == 0 && lock.l_type != Int16(F_UNLCK)
    }

    /// Whether the OSD uses dm-crypt. Such an OSD has a lockbox keyring, with which it fetches its disk key from the monitors.
    var isEncrypted: Bool { FileSystem.exists("\(path)/lockbox.keyring") }

    /// The paths of the OSD's keyring and its lockbox keyring, if they exist.
    var keyrings: [String] {
        ["\(path)/keyring", "\(path)/lockbox.keyring"].filter(FileSystem.exists)
    }

    /// Returns the OSD's newest map, or nil if it has none.
    /// - Parameter file: an unused path at which the map is saved.
    func newestMap(keptIn file: String) throws -> OSDMap? {
        try run("get-osdmap", "--file", writing: file)
        return try Self.map(in: file)
    }

    static func map(in file: String) throws -> OSDMap? {
        guard let bytes = FileSystem.contents(ofRegularFile: file), !bytes.isEmpty else { return nil }
        return try OSDMap.decode(from: ByteBuffer(bytes: bytes))
    }

    /// Adds the maps that a store of collected maps lacks.
    func addMaps(to store: String) throws { try run("update-mon-db", "--mon-store-path", writing: store) }

    /// Runs `ceph-objectstore-tool` on this host, or in a cephadm container if it is not installed.
    private func run(_ operation: String, _ option: String, writing target: String) throws {
        func words(_ path: String) -> [String] {
            [
                "ceph-objectstore-tool", "--no-mon-config", "--data-path", path, "--op", operation, option,
                target,
            ]
        }
        var status = try ChildProcess.run(words(path))
        if status == 127, let container = container(with: target) {
            status = try ChildProcess.run(container + words("/var/lib/ceph/osd/ceph-\(number)"))
        }
        guard status != 0 else { return }
        let cause =
            status == 127
            ? "ceph-objectstore-tool is not installed. Install it (package ceph-osd on Debian and Ubuntu). Or run this where "
                + "it is installed, such as in a Rook debug pod, and pass DIR: "
                + "ceph-objectstore-tool --no-mon-config --data-path \(path) --op update-mon-db --mon-store-path DIR"
            : "ceph-objectstore-tool failed with status \(status). If the OSD is running, stop it; if its disk is encrypted, "
                + "unlock it; if its disk has failed, continue without it"
        throw ToolError(.unavailable, "cannot read the maps of osd.\(number) in \(path): \(cause)")
    }

    /// Returns the prefix that runs a command in the OSD's container, or nil unless the path is cephadm's
    /// `/var/lib/ceph/FSID/osd.N`.
    /// - Parameter target: the output path. Its parent directory is mounted at the same path in the container.
    private func container(with target: String) -> [String]? {
        let parts = path.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard parts.count > 3, parts.last == "osd.\(number)", CephUUID(parts[parts.count - 2]) != nil else {
            return nil
        }
        let parent = target.split(separator: "/", omittingEmptySubsequences: false).dropLast().joined(
            separator: "/")
        return [
            "cephadm", "--data-dir", parts.dropLast(2).joined(separator: "/"), "shell", "--fsid",
            parts[parts.count - 2], "--name", "osd.\(number)", "--mount", "\(parent):\(parent)", "--",
        ]
    }
}
