import ByteText
import Glibc

extension sockaddr_un {
    /// The address of a Unix socket; nil if the path is too long for one.
    package init?(path: String) {
        self.init()
        sun_family = sa_family_t(AF_UNIX)
        guard path.cephByteCount < MemoryLayout.size(ofValue: sun_path) else { return nil }
        withUnsafeMutableBytes(of: &sun_path) { $0.copyBytes(from: path.cephBytes) }
    }
}
