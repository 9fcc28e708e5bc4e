/// Byte strings that Unicode-aware code confuses, splits in the wrong place, or fails to escape.
package enum AwkwardBytes {
    /// Pairs of different bytes that are equal as Swift strings, or after invalid UTF-8 is replaced.
    package static let lookalikes: [([UInt8], [UInt8])] =
        [
            ("caf\u{e9}", "cafe\u{301}"), ("K", "\u{212a}"), ("\u{c5}", "\u{212b}"), (";", "\u{37e}"),
            ("\u{d55c}", "\u{1112}\u{1161}\u{11ab}"), ("q\u{323}\u{307}", "q\u{307}\u{323}"),
            ("\u{3b1}\u{301}", "\u{3ac}"), ("\u{9cb}", "\u{9c7}\u{9be}"),
        ].map { (Array($0.utf8), Array($1.utf8)) } + [
            ([0xff], [0xfe]), ([0xff], Array("\u{fffd}".utf8)), ([0xff], Array("\u{10ffff}".utf8)),
        ]

    private static let pieces: [[UInt8]] =
        [
            "'", "\"", "\\", "\u{301}", "'\u{301}", "\"\u{301}", "\u{600}", "\u{600}'", "\u{200d}", "\r\n",
            "\n", "\t",
            " ", "\u{1b}[2J", "\u{9b}", "\u{202e}", "\u{2028}", "\u{a0}", "$(echo x)", "`", "#", "]", "%s",
            "</script>",
            "&", "a", "\r\nEND\n", "/", "=", "\u{65e5}",
        ].map { Array($0.utf8) } + [[0xc3], [0x80], [0xed, 0xa0, 0x80]] + lookalikes.flatMap { [$0, $1] }

    /// One to five awkward pieces, without a zero byte.
    package static func random(using generator: inout some RandomNumberGenerator) -> [UInt8] {
        (0..<Int.random(in: 1...5, using: &generator)).flatMap { _ in
            pieces.randomElement(using: &generator) ?? []
        }
    }

    /// The bytes as a JSON string for Ceph's parser, which takes any byte but a quote or a backslash as it is.
    package static func json(_ bytes: [UInt8]) -> [UInt8] {
        [0x22] + bytes.flatMap { $0 == 0x22 || $0 == 0x5c ? [0x5c, $0] : [$0] } + [0x22]
    }

    /// Whether output is valid UTF-8 without characters that control a terminal.
    package static func isSafeToShow(_ bytes: some Sequence<UInt8>) -> Bool {
        String(validating: Array(bytes), as: UTF8.self)?.unicodeScalars.allSatisfy {
            $0 == "\n" || $0 == "\t" || $0.properties.generalCategory != .control && $0 != "\u{202e}"
        } ?? false
    }
}
