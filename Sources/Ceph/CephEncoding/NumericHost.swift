#if canImport(Glibc)
    import Glibc
#endif

/// Converts addresses in C structures to text.
public enum NumericHost {
    /// `10.0.0.1`, `[fe80::1%eth0]`; nil if it is not an internet address.
    public static func text(_ address: UnsafePointer<sockaddr>) -> String? {
        // Sound if the caller passes a complete C address: its family gives the length that is read.
        let family = unsafe Int32(address.pointee.sa_family)
        guard family == AF_INET || family == AF_INET6 else { return nil }
        let length = family == AF_INET ? MemoryLayout<sockaddr_in>.size : MemoryLayout<sockaddr_in6>.size
        var text = [CChar](repeating: 0, count: Int(NI_MAXHOST))
        let error = unsafe getnameinfo(
            address, socklen_t(length), &text, socklen_t(text.count), nil, 0, NI_NUMERICHOST)
        guard error == 0 else { return nil }
        let host = String(decoding: text.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
        return family == AF_INET6 ? "[\(host)]" : host
    }
}
