import ByteText

#if canImport(Glibc)
    import Glibc
#endif

/// POSIX extended regular expressions, as used in capabilities.
enum ExtendedRegex {
    /// Whether the expression matches all of `text`. An invalid expression, or a text with a NUL, never matches.
    static func matches(_ pattern: String, all text: String) -> Bool {
        let bytes = text.cephBytes
        let patternBytes = pattern.cephBytes
        guard !bytes.contains(0), !patternBytes.contains(0) else { return false }
        var regex = regex_t()
        // POSIX finds the longest leftmost match, so it finds a full match if one exists.
        guard regcomp(&regex, patternBytes.map { CChar(bitPattern: $0) } + [0], REG_EXTENDED) == 0 else {
            return false
        }
        defer { regfree(&regex) }
        var range = regmatch_t()
        guard regexec(&regex, bytes.map { CChar(bitPattern: $0) } + [0], 1, &range, 0) == 0 else {
            return false
        }
        return range.rm_so == 0 && Int(range.rm_eo) == bytes.count
    }
}
