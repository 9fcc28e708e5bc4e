extension Rules {
    /// Modules that come with the toolchain and the system.
    private static let ofToolchain: Set<String> = [
        "Dispatch", "Foundation", "FoundationEssentials", "Glibc", "Synchronization", "Testing",
    ]

    /// Imports that work only because another module of the build happens to bring theirs along.
    static func undeclaredImports(_ tree: SourceTree) -> [Untidy] {
        let declared = dependencies(in: tree.manifest)
        return tree.files.flatMap { file -> [Untidy] in
            guard let allowed = declared[file.module] else { return [] }
            return file.lines.enumerated().compactMap { index, line in
                guard let module = importedModule(line.code), !allowed.contains(module),
                    !ofToolchain.contains(module)
                else { return nil }
                return Untidy(
                    path: file.path, line: index + 1,
                    reason: "imports \(module), which Package.swift does not give to \(file.module)")
            }
        }
    }

    private static func importedModule(_ code: String) -> String? {
        let words = code.split(separator: " ")
        guard let place = words.firstIndex(of: "import"), words[..<place].allSatisfy({ $0.hasPrefix("@") })
        else { return nil }
        // `import struct Foundation.URL`
        return words.last.map { String($0.prefix { $0 != "." }) }
    }

    /// What the manifest gives to each target: names in quotes, and products by the names of their constants.
    private static func dependencies(in manifest: String) -> [String: Set<String>] {
        var products: [String: String] = [:]
        for piece in manifest.split(separator: "\nlet ") {
            let names = quoted(piece)
            guard piece.contains(": Target.Dependency"), let name = names.first else { continue }
            products[String(piece.prefix { $0 != ":" })] = name
        }
        var targets: [String: Set<String>] = [:]
        for piece in pieces(of: manifest, before: ["arget(", "\n// "]) {
            let names = quoted(piece)
            guard let target = names.first else { continue }
            let constants = piece.split { !$0.isLetter && !$0.isNumber }.compactMap { products[String($0)] }
            targets[target, default: []].formUnion(names + constants)
        }
        return targets
    }

    private static func pieces(of text: String, before marks: [String]) -> [Substring] {
        marks.reduce([text[...]]) { pieces, mark in pieces.flatMap { $0.split(separator: mark) } }
    }

    private static func quoted(_ text: Substring) -> [String] {
        text.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
            .filter { $0.offset % 2 == 1 }.map { String($0.element) }
    }
}
