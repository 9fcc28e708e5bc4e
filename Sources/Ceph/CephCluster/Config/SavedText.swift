import CephEncoding

/// Normalizes a configuration file or keyring as saved by an editor. Ceph rejects or misreads several
/// variants that look correct on screen; they are converted to the syntax that it expects.
package enum SavedText {
    /// The text as UTF-8 without a byte-order mark, and with plain spaces.
    package static func utf8(_ saved: [UInt8]) -> [UInt8] { withPlainSpaces(decoded(saved)) }

    /// Like ``utf8(_:)``, with unindented headings and a final newline.
    static func plain(_ saved: [UInt8]) -> [UInt8] {
        var bytes = utf8(saved)
        if let last = bytes.last, last != lineFeed, last != carriageReturn { bytes.append(lineFeed) }
        guard bytes.contains(bracket) else { return bytes }
        var result: [UInt8] = []
        result.reserveCapacity(bytes.count)
        var isContinued = false
        for line in bytes.split(separator: lineFeed, omittingEmptySubsequences: false) {
            let content = line.drop { $0 == 0x20 || $0 == 0x09 }
            let isHeading = content.first == bracket && !isContinued
            result += isHeading ? heading(content) : Array(line)
            result.append(lineFeed)
            isContinued = line.last { $0 != carriageReturn } == UInt8(ascii: "\\")
        }
        // The split yields an empty piece after the final newline; drop the newline that was added for it.
        result.removeLast()
        return result
    }

    private static let (lineFeed, carriageReturn) = (UInt8(ascii: "\n"), UInt8(ascii: "\r"))
    private static let bracket = UInt8(ascii: "[")

    /// Lowercases the type in a heading. Ceph would treat `[Global]` or `[OSD.3]` as sections that no daemon
    /// reads.
    private static func heading(_ line: ArraySlice<UInt8>) -> [UInt8] {
        let type = line.dropFirst().prefix { $0 != UInt8(ascii: ".") && $0 != UInt8(ascii: "]") }
        let lower = type.map { (0x41...0x5a).contains($0) ? $0 + 0x20 : $0 }
        let types = ["global", "mon", "mgr", "osd", "mds", "client"]
        guard types.contains(where: { $0.utf8.elementsEqual(lower) }) else { return Array(line) }
        return [bracket] + lower + line[type.endIndex...]
    }

    /// Replaces non-breaking spaces, which text copied from a browser often has and which would become part
    /// of a name.
    private static func withPlainSpaces(_ bytes: [UInt8]) -> [UInt8] {
        guard bytes.contains(0xc2) else { return bytes }
        var result: [UInt8] = []
        for byte in bytes {
            if byte == 0xa0, result.last == 0xc2 {
                result[result.count - 1] = 0x20
            } else {
                result.append(byte)
            }
        }
        return result
    }

    /// The text as UTF-8 without a byte-order mark.
    package static func decoded(_ bytes: [UInt8]) -> [UInt8] {
        if bytes.starts(with: [0xef, 0xbb, 0xbf]) { return Array(bytes.dropFirst(3)) }
        // PowerShell writes UTF-16, which Windows calls "Unicode", when output is redirected to a file.
        let isLittle = bytes.starts(with: [0xff, 0xfe])
        guard isLittle || bytes.starts(with: [0xfe, 0xff]), bytes.count % 2 == 0 else { return bytes }
        let units = stride(from: 2, to: bytes.count, by: 2).map { index in
            let (first, second) = (UInt16(bytes[index]), UInt16(bytes[index + 1]))
            return isLittle ? second << 8 | first : first << 8 | second
        }
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }
}

extension ConfigFile {
    /// Parses a file as saved by an editor, tolerating other encodings, indented headings and uppercase
    /// option names.
    public init(saved bytes: some Sequence<UInt8>) throws(ConfigFileError) {
        let file = try ConfigFile(bytes: SavedText.plain(Array(bytes)))
        self.init(file.sections.map { name, values in (name, values.map { ($0, $1) }) })
    }

    private init(_ found: [(name: String, values: [(key: String, value: String)])]) {
        self.init()
        for (name, values) in found {
            var section: CephMap<String, String> = [:]
            for (key, value) in values {
                let lower = key.lowercased()
                // The lowercase spelling of an option takes precedence over any other.
                if key == lower || section[lower] == nil { section[lower] = value }
            }
            set(section, of: name)
        }
    }
}
