import CephCluster
import CephEncoding
import NIOCore

extension KeyRing {
    /// Parses the output of `auth export` or `auth get`. Unlike a keyring file, it may have pending keys.
    init(exported output: ByteBuffer) throws {
        let lines = output.cephText.split(separator: "\n")
        let marker = "\tpending "
        try self.init(text: lines.filter { !$0.hasPrefix(marker) }.joined(separator: "\n") + "\n")
        let pendingLines = lines.filter { $0.hasPrefix("[") || $0.hasPrefix(marker) }
        let pending = try KeyRing(text: pendingLines.map { "\($0.trimmingPrefix(marker))\n" }.joined())
        for (name, auth) in pending.keys { keys[name]?.pendingKey = auth.key }
    }
}
