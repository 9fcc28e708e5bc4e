import Foundation
import TestSupport
import Testing

/// The files, directories and headings that the Markdown pages name.
@Suite struct PagePathsTests {
    private static let root = Repository.root.path
    private static let directories = ["Sources/", "Tests/", "tools/", "deploy/", "docs/", ".ci/", ".github/"]

    private let sourceNames: Set<Substring>

    init() throws {
        let paths = try ["Sources", "Tests", "tools"].flatMap {
            try FileManager.default.subpathsOfDirectory(atPath: "\(Self.root)/\($0)")
        }
        sourceNames = Set(paths.compactMap { $0.split(separator: "/").last })
    }

    @Test func `Every path and link on a page exists`() throws {
        let pages =
            try FileManager.default.contentsOfDirectory(atPath: Self.root).filter { $0.hasSuffix(".md") }
            + Repository.files(in: ["docs", "Sources", "Tests", "tools"], suffix: ".md")
        #expect(pages.count > 25)
        for page in pages {
            let text = try Repository.text(of: page)
            let missing = try missingPaths(in: text) + brokenLinks(in: text, of: page)
            #expect(missing == [], "\(page)")
        }
    }

    @Test func `Wrong paths, file names and headings are found`() throws {
        let paths = "`tools/try`, tools/gone. `Gone.swift` `Tier.swift` `Old/Tier.swift` `Tests/Unit/NAME`"
        #expect(missingPaths(in: paths) == ["tools/gone", "Gone.swift", "Old/Tier.swift"])
        let links = "[a](gone.md) [b](../README.md#quick-start) [c](#gone) [d](https://ceph.io)"
        #expect(try brokenLinks(in: links, of: "docs/limits.md") == ["gone.md", "#gone"])
    }

    /// A path starts at the repository's root, but a Swift file may also be named without its directory.
    private func missingPaths(in text: String) -> [String] {
        text.split { !$0.isLetter && !$0.isNumber && !"/.-_+@*…".contains($0) }
            .map { String($0.hasSuffix(".") ? $0.dropLast() : $0) }
            .filter { word in
                word.hasSuffix(".swift") && !word.hasPrefix(".")
                    || Self.directories.contains { word.hasPrefix($0) }
            }
            // kubectl names a deployment as deploy/NAME.
            .filter { !$0.hasPrefix("deploy/rook-") }
            .filter { !$0.contains(/NAME|MODULE|[*…]/) && !Self.exists($0) && !sourceNames.contains($0[...]) }
    }

    private func brokenLinks(in text: String, of page: String) throws -> [String] {
        let directory = page.split(separator: "/").dropLast().joined(separator: "/")
        let links = text.components(separatedBy: "](").dropFirst().map { String($0.prefix { $0 != ")" }) }
        return try links.filter { link in
            guard !link.contains(":") else { return false }
            let parts = link.components(separatedBy: "#")
            let path = parts[0].isEmpty ? page : "\(directory)/\(parts[0])"
            return try !Self.exists(path) || parts.count > 1 && !Self.anchors(of: path).contains(parts[1])
        }
    }

    /// The anchors that GitHub generates for a page's headings.
    private static func anchors(of path: String) throws -> [String] {
        try Repository.text(of: path).components(separatedBy: "\n").filter { $0.hasPrefix("#") }.map {
            heading in
            let title = heading.drop { "# ".contains($0) }.lowercased().replacing(" ", with: "-")
            return title.filter { $0.isLetter || $0.isNumber || "-_".contains($0) }
        }
    }

    private static func exists(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(root)/\(path)")
    }

}
