extension UnsafeRawBufferPointer {
    /// The base address, for C functions that take `const char *`.
    var charPointer: UnsafePointer<CChar>? {
        baseAddress?.assumingMemoryBound(to: CChar.self)
    }
}

extension [UInt8]? {
    /// Passes nil through as nil, for C functions that distinguish an empty key from no key.
    func withOptionalBytes<R>(_ body: (UnsafeRawBufferPointer?) -> R) -> R {
        guard let self else { return body(nil) }
        return self.withUnsafeBytes { body($0) }
    }
}
