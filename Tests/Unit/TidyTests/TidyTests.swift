import Testing

@Suite("Tidy") struct TidyTests {
    static let rules: [@Sendable (SourceTree) -> [Untidy]] = [
        Rules.longFiles, Rules.docCommentsOnNothing, Rules.unexplainedTodos, Rules.misleadingMessages,
        Rules.unusedNames, Rules.undeclaredImports, Rules.largeClasses, Rules.directFileCalls,
        Rules.foundationImports, Rules.lossyText,
    ]

    @Test("The package keeps its own rules") func package() throws {
        let tree = try SourceTree.ofPackage()
        #expect(tree.files.count > 500)
        let untidy = Self.rules.flatMap { $0(tree) }
        #expect(untidy.isEmpty, "\(untidy.map(\.description).joined(separator: "\n"))")
    }

    private func tree(_ text: String, manifest: String = "") -> SourceTree {
        SourceTree(files: [SourceFile(path: "Sources/Group/Store/Key.swift", text: text)], manifest: manifest)
    }

    @Test("A file over 400 lines is found") func longFile() {
        #expect(Rules.longFiles(tree(String(repeating: "\n", count: 400))).isEmpty)
        #expect(Rules.longFiles(tree(String(repeating: "\n", count: 401))).map(\.line) == [401])
    }

    @Test("A class over 1,500 lines with its extensions is found") func largeClass() {
        let body = String(repeating: "    let key = 1\n", count: 748)
        let text = "public final class Store: Sendable {\n\(body)}\nextension Store {\n\(body)}\n"
        #expect(Rules.largeClasses(tree(text + "extension Store.Key {\n}\n")).isEmpty)
        #expect(Rules.largeClasses(tree(text + "extension Store: Reader {}\n")).map(\.line) == [1])
    }

    @Test("A doc comment on nothing is found") func docComment() {
        #expect(Rules.docCommentsOnNothing(tree("/// The key.\nlet key = 1\n")).isEmpty)
        #expect(Rules.docCommentsOnNothing(tree("/// The key.\n\nlet key = 1\n")).map(\.line) == [1])
        #expect(Rules.docCommentsOnNothing(tree("struct A {\n/// The key.\n}\n")).map(\.line) == [2])
    }

    @Test("A TODO without a reason is found") func todo() {
        #expect(Rules.unexplainedTodos(tree("// TODO: read zstd too, once a store has it\n")).isEmpty)
        #expect(Rules.unexplainedTodos(tree("// TODO: zstd\n")).map(\.line) == [1])
    }

    @Test("A misleading word is found in messages alone") func misleading() {
        #expect(Rules.misleadingMessages(tree("// behind a proxy\nlet a = \"after\"\n")).isEmpty)
        #expect(Rules.misleadingMessages(tree("\nlet a = \"10 is behind 5\"\n")).map(\.line) == [2])
        #expect(Rules.misleadingMessages(tree("let a = \"\"\"\n  behind\n  \"\"\"\n")).map(\.line) == [2])
    }

    @Test("A file operation that bypasses SystemSupport is found") func directCall() {
        #expect(Rules.directFileCalls(tree("import Glibc\nbucket.unlink(item)\n")).isEmpty)
        #expect(Rules.directFileCalls(tree("import Glibc\nif unlink(path) != 0 {}\n")).map(\.line) == [2])
    }

    @Test("A conversion that loses bytes is found") func lossy() {
        #expect(Rules.lossyText(tree("let a = b.cephText\nlet c = String(buffer: b)\n")).map(\.line) == [2])
    }

    @Test("An import of all of Foundation is found") func foundation() {
        #expect(
            Rules.foundationImports(tree("import FoundationEssentials\nimport Foundation\n")).map(\.line) == [
                2
            ])
    }

    @Test("A name that is declared and never used is found") func unused() {
        #expect(Rules.unusedNames(tree("func a() {}\na()\n")).isEmpty)
        #expect(Rules.unusedNames(tree("func a() {}\nlet text = \"\\(a())\"\nprint(text)\n")).isEmpty)
        #expect(Rules.unusedNames(tree("/// a\nfunc a() {} // a\n")).map(\.line) == [2])
        #expect(Rules.unusedNames(tree("@main\nstruct Program {}\n")).isEmpty)
        #expect(Rules.unusedNames(tree("static let old = Bits(rawValue: 1)\n")).isEmpty)
    }

    @Test("An import that the manifest does not declare is found") func undeclared() {
        let manifest = """
            let nio: Target.Dependency = .product(name: "NIOCore", package: "swift-nio")
            let package = Package(targets: [
                .target(name: "Store", dependencies: ["Keys", nio]),
                .target(name: "Keys"),
            ])
            """
        let good = "import Foundation\nimport Keys\n@testable import NIOCore\nimport struct Keys.Key\n"
        #expect(Rules.undeclaredImports(tree(good, manifest: "\n" + manifest)).isEmpty)
        #expect(Rules.undeclaredImports(tree("import NIOPosix\n", manifest: manifest)).map(\.line) == [1])
    }
}
