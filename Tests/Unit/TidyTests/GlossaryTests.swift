import Testing

@Suite struct GlossaryTests {
    /// These files write the JSON keys `mend` and `mends`, which scripts depend on.
    private static let filesWithOldKeys: Set = [
        "Sources/Monitor/StatusPage/ClusterOverview.swift", "Sources/Store/StoreAnalysis/CheckReport.swift",
    ]

    @Test func `The documentation uses the standard terms`() throws {
        let pages = try MarkdownPage.ofPackage()
        #expect(pages.count > 25)
        let untidy = Rules.nonStandardTerms(inPages: pages)
        #expect(untidy.isEmpty, "\(untidy.map(\.description).joined(separator: "\n"))")
    }

    @Test func `Messages use the standard terms`() throws {
        let tree = try SourceTree.ofPackage()
        #expect(tree.files.count > 500)
        let untidy = Rules.nonStandardTerms(inStringsOf: tree, under: ["Sources", "tools"])
            .filter { !(Self.filesWithOldKeys.contains($0.path) && $0.reason.hasPrefix("\"mend")) }
        #expect(untidy.isEmpty, "\(untidy.map(\.description).joined(separator: "\n"))")
    }

    private func inPage(_ text: String) -> [Untidy] {
        Rules.nonStandardTerms(inPages: [MarkdownPage(path: "a.md", text: text)])
    }

    private func linesInSource(_ text: String, under directory: String = "Sources/Store") -> [Int] {
        let tree = SourceTree(files: [SourceFile(path: "Sources/Store/Key.swift", text: text)], manifest: "")
        return Rules.nonStandardTerms(inStringsOf: tree, under: [directory]).map(\.line)
    }

    @Test func `A non-standard word is reported with its line and the standard term`() {
        #expect(inPage("\n## Folders\n").map(\.description) == [#"a.md:2: "folders": write "directory""#])
        #expect(inPage("We recommend a stretch cluster, with metadata on a server.").isEmpty)
    }

    @Test func `A phrase is found across a line break`() {
        #expect(inPage("Start a metadata\nserver.").map(\.line) == [1])
    }

    @Test func `Code and link targets in a page are not checked`() {
        #expect(inPage("`folder`, ``Patience``, [a](folder.md), `a\nfolder`\n```\nmend\n```\n").isEmpty)
        #expect(inPage("```\nmend\n```\n`a` [folder](a.md)\n").map(\.line) == [4])
    }

    @Test func `String literals are checked only in the given directories`() {
        let text = #"let a = "no such folder""#
        #expect(linesInSource(text) == [1])
        #expect(linesInSource(text, under: "Sources/Sto").isEmpty)
        #expect(linesInSource("let a = \"\"\"\n  mend \\(path)\n  \"\"\"\n") == [2])
    }

    @Test func `Identifiers, comments, options and interpolations are not checked`() {
        #expect(linesInSource(#"let folder = "\(name(of: folder)): pass --patience"  // mend"#).isEmpty)
        #expect(linesInSource("let a = \"\"\"\n  in \\(folder)\n  \"\"\"\n").isEmpty)
        #expect(linesInSource(#"let a = "\(path) is not a folder""#) == [1])
    }
}
