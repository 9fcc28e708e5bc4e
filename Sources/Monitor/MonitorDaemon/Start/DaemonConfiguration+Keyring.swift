import ByteText
import CephCluster
import CephEncoding
import Messenger
import NIOCore
import SystemSupport

extension DaemonConfiguration {
    /// The key of `mon.` that a running monitor uses. Other entries are dropped, because only the cluster's
    /// auth database decides which clients are admitted.
    ///
    /// The file in the data directory comes first, as in `ceph-mon`: the `keyring` option often names the
    /// administrator's file for every program. The other files are used only if the data directory has no
    /// key.
    var monitorKeyring: KeyRing { monitorKeyFile?.keyring ?? KeyRing() }

    /// A warning if other users can read the file of ``monitorKeyring``.
    var keyringWarning: String? { monitorKeyFile.flatMap { $0.keyring.exposureWarning(forFile: $0.path) } }

    private var monitorKeyFile: (path: String, keyring: KeyRing)? {
        let candidates =
            ["\(dataDirectory)/keyring", commandLine.keyring].compactMap(\.self).flatMap(paths(in:))
            + paths(in: path(.keyring))
        for path in candidates {
            guard let data = FileSystem.contents(ofRegularFile: path),
                let keyring = try? KeyRing(bytes: ByteBuffer(bytes: data)).monitors, !keyring.keys.isEmpty
            else { continue }
            return (path, keyring)
        }
        return nil
    }

    /// The paths in a list such as the `keyring` option.
    func paths(in list: String) -> [String] {
        FileSystem.exists(list)
            ? [list] : options.expand(list).split { ",; \t".contains($0) }.map(String.init)
    }

    /// The secret in `key`, or in the file that `keyfile` names; empty if neither is set.
    func givenKey() throws -> String {
        let (key, file) = (options.string(.key), path(.keyfile))
        guard key.isEmpty, !file.isEmpty else { return key }
        let data = try Files.contents(of: file == "-" ? "/dev/stdin" : file, for: "the mon. key")
        return String(cephBytes: Array(data)).filter { !$0.isWhitespace }
    }
}
