extension Rules {
    /// Requirements of protocols outside this package: nobody here calls them by name.
    private static let calledFromOutside: Set<String> = [
        "handlerAdded", "handlerRemoved", "channelActive", "channelInactive", "channelReadComplete",
        "channelWritabilityChanged", "userInboundEventTriggered", "OutboundIn",
    ]

    private static let declaringWords: Set<String> = [
        "func", "var", "let", "case", "struct", "class", "enum", "protocol", "typealias", "actor",
    ]

    /// Names that are declared and stand nowhere else, not even in a test.
    static func unusedNames(_ tree: SourceTree) -> [Untidy] {
        var uses: [String: Int] = [:]
        var declared: [(name: String, place: Untidy)] = []
        for file in tree.files {
            var isProgram = false
            for (index, line) in file.lines.enumerated() {
                let words = names(in: line.code)
                // Interpolations use names too.
                for word in words + names(in: line.strings) { uses[word, default: 0] += 1 }
                defer { isProgram = words == ["main"] }
                guard !file.path.hasPrefix("Tests/"), !isProgram, !isWireConstant(line.code) else { continue }
                guard !words.contains("override") else { continue }
                for (word, name) in zip(words, words.dropFirst())
                where declaringWords.contains(word) && name.first?.isNumber == false
                    && line.code.contains("\(word) \(name)")
                {
                    let reason = "«\(name)» is declared and never used: use it or delete it"
                    declared.append((name, Untidy(path: file.path, line: index + 1, reason: reason)))
                }
            }
        }
        return declared.filter { uses[$0.name] == 1 && !calledFromOutside.contains($0.name) }.map(\.place)
    }

    /// A bit or number of Ceph's protocol: a table of them is complete, whether each is used or not.
    private static func isWireConstant(_ code: String) -> Bool {
        code.contains("static let") && ["rawValue:", "bit:", "= Self("].contains { code.contains($0) }
    }

    private static func names(in code: String) -> [String] {
        code.utf8.split { byte in
            !(byte == UInt8(ascii: "_") || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
                || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20))
        }.map { String(decoding: $0, as: UTF8.self) }
    }
}
