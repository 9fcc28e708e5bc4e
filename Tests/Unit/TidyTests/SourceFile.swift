import Foundation
import TestSupport

/// A Swift file as the rules look at it: line by line, with comments and string literals told apart from code.
struct SourceFile {
    struct Line {
        var text: String
        /// The line without its comment and without the texts of its string literals.
        var code = ""
        /// The texts of its string literals.
        var strings = ""
    }

    /// From the package's directory: `Sources/Monitor/Monitor/Monitor.swift`.
    let path: String
    private(set) var lines: [Line] = []

    init(path: String, text: String) {
        self.path = path
        var isInMultilineString = false
        for text in text.split(separator: "\n", omittingEmptySubsequences: false) {
            var line = Line(text: String(text))
            Self.split(text.utf8, into: &line, &isInMultilineString)
            lines.append(line)
        }
        if lines.last?.text.isEmpty == true { lines.removeLast() }
    }

    /// The target that the file belongs to: `Sources/GROUP/MODULE/…`, `Tests/GROUP/MODULE/…` or `tools/MODULE/…`.
    var module: String {
        let directories = path.split(separator: "/").dropLast().dropFirst()
        let isGrouped = !path.hasPrefix("tools/") || ["bench", "dev"].contains(directories.first)
        return directories.dropFirst(isGrouped ? 1 : 0).first.map(String.init) ?? ""
    }

    private static func split(
        _ text: Substring.UTF8View, into line: inout Line, _ isInMultilineString: inout Bool
    ) {
        var code: [UInt8] = []
        var strings: [UInt8] = []
        var isInString = false
        var index = text.startIndex
        while index < text.endIndex {
            let byte = text[index]
            // Comparing one byte first avoids slicing, which is slow in a debug build.
            if byte == UInt8(ascii: "\""), text[index...].starts(with: #"""""#.utf8) {
                isInMultilineString.toggle()
                index = text.index(index, offsetBy: 3)
                continue
            }
            index = text.index(after: index)
            if isInMultilineString {
                strings.append(byte)
            } else if isInString {
                if byte == UInt8(ascii: "\\"), index < text.endIndex {
                    strings.append(UInt8(ascii: " "))
                    index = text.index(after: index)
                } else if byte == UInt8(ascii: "\"") {
                    isInString = false
                } else {
                    strings.append(byte)
                }
            } else if byte == UInt8(ascii: "\"") {
                isInString = true
                strings.append(UInt8(ascii: " "))
                code.append(UInt8(ascii: " "))
            } else if byte == UInt8(ascii: "/"), index < text.endIndex, text[index] == byte {
                break
            } else {
                code.append(byte)
            }
        }
        line.code = String(decoding: code, as: UTF8.self)
        line.strings = String(decoding: strings, as: UTF8.self)
    }
}

/// The package's files.
struct SourceTree {
    var files: [SourceFile]
    var manifest: String

    /// Reads the directory that this test lies in.
    static func ofPackage() throws -> SourceTree {
        let directory = Repository.root
        var files: [SourceFile] = []
        for part in ["Sources", "Tests", "tools"] {
            let paths = try FileManager.default.subpathsOfDirectory(
                atPath: directory.appending(path: part).path)
            for path in paths.sorted() where path.hasSuffix(".swift") {
                let name = "\(part)/\(path)"
                let text = try String(contentsOf: directory.appending(path: name), encoding: .utf8)
                files.append(SourceFile(path: name, text: text))
            }
        }
        let manifest = try String(contentsOf: directory.appending(path: "Package.swift"), encoding: .utf8)
        return SourceTree(files: files, manifest: manifest)
    }
}
