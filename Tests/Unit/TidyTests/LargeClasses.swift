extension Rules {
    static let largestClass = 1500

    /// Finds classes that exceed the limit together with their extensions. Splitting a file does not split the state.
    static func largeClasses(_ tree: SourceTree) -> [Untidy] {
        let blocks = tree.without("Tests/").files.flatMap(TopLevelBlock.all(in:))
        let sizes = Dictionary(blocks.map { ($0.name, $0.lineCount) }, uniquingKeysWith: +)
        return blocks.filter(\.isClass).compactMap { block in
            guard let size = sizes[block.name], size > largestClass else { return nil }
            return Untidy(
                path: block.path, line: block.line,
                reason:
                    "\(block.name) has \(size) lines with its extensions: move a job and its state into a new type"
            )
        }
    }
}

/// A class or an extension at the top level of a file.
private struct TopLevelBlock {
    let name: String
    let isClass: Bool
    let path: String
    let line: Int
    let lineCount: Int

    static func all(in file: SourceFile) -> [TopLevelBlock] {
        file.lines.enumerated().compactMap { start, line in
            guard line.code.first?.isWhitespace == false else { return nil }
            let words = line.code.split { " :<{".contains($0) }
            guard let keyword = words.firstIndex(where: { $0 == "class" || $0 == "extension" }),
                let name = words.dropFirst(keyword + 1).first,
                let end = line.code.hasSuffix("}")
                    ? start : file.lines[start...].firstIndex(where: { $0.code == "}" })
            else { return nil }
            return TopLevelBlock(
                name: String(name), isClass: words[keyword] == "class", path: file.path, line: start + 1,
                lineCount: end - start + 1)
        }
    }
}
