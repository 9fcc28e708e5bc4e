import Foundation
import TestSupport
import Testing

/// The imports and calls that compile, but break the layers or the released programs.
@Suite struct LayeringTests {
    private struct Target {
        let name: String
        let path: String
        /// The words of the target's declaration in Package.swift.
        let declaration: Set<String>
        /// The lines of its files, without those that are comments.
        let lines: [String]

        var isReleased: Bool { !["Tests/", "tools/dev/", "tools/bench/"].contains(where: path.hasPrefix) }
        var imports: Set<String> {
            Set(
                lines.filter { $0.hasPrefix("import ") || $0.hasPrefix("@testable import ") }.compactMap {
                    $0.components(separatedBy: " ").last
                })
        }
    }

    private static let targets = Result {
        try Repository.text(of: "Package.swift").components(separatedBy: "arget(").dropFirst().map { text in
            let path = String(try #require(text.firstMatch(of: /path: "(.*?)"/)).1)
            let lines = try Repository.files(in: [path], suffix: ".swift").flatMap {
                try Repository.text(of: $0).components(separatedBy: "\n")
            }
            let words = text.components(separatedBy: "\"")
            return Target(
                name: words[1], path: path, declaration: Set(words),
                lines: lines.filter { !$0.drop(while: \.isWhitespace).hasPrefix("//") })
        }
    }

    /// The direct and indirect dependencies of a target.
    private static func dependencies(of name: String) throws -> Set<String> {
        let targets = try targets.get()
        var reached: Set = [name]
        for _ in targets {
            for target in targets where reached.contains(target.name) {
                reached.formUnion(target.declaration)
            }
        }
        return reached
    }

    /// SwiftPM lets a target import any module that happens to be built before it.
    @Test func `a target imports only the modules of this package that it declares`() throws {
        let targets = try Self.targets.get()
        #expect(targets.count > 50)
        for target in targets {
            #expect(
                target.imports.intersection(targets.map(\.name)).subtracting(target.declaration) == [],
                "\(target.name)")
        }
    }

    @Test func `the services and their tests do not depend on the monitor`() throws {
        let reached = try Self.dependencies(of: "MonitorServicesTests")
        #expect(reached.contains("MonitorServices") && !reached.contains("Monitor"))
    }

    /// A command that is spelled out in a message is not checked against the program's parser.
    @Test func `the libraries take the command lines of monstore-tool from ToolCommand`() throws {
        let spellings = ["'monstore-tool ", "`monstore-tool ", "monstore-tool \\("]
        for target in try Self.targets.get()
        where target.isReleased && target.name != "ToolAdvice" && !target.path.hasPrefix("Sources/Programs/")
        {
            let text = target.lines.joined(separator: "\n")
            #expect(spellings.filter { text.contains($0) } == [], "\(target.name)")
        }
    }

    @Test(arguments: ["Consensus", "MonitorServices", "Monitor", "MonitorSimulation"])
    func `the state machine does not depend on the store's engines`(module: String) throws {
        let reached = try Self.dependencies(of: module)
        #expect(reached.contains("StoreModel"))
        #expect(!reached.contains("MonitorStore"))
    }

    @Test func `the services do not depend on elections and Paxos`() throws {
        let reached = try Self.dependencies(of: "MonitorServices")
        #expect(reached.contains("ConsensusTypes"))
        #expect(!reached.contains("Consensus"))
    }

    /// Its ICU data doubles the size of a static program.
    @Test func `the released programs do not link Foundation`() throws {
        #expect(
            try Self.targets.get().filter { $0.isReleased && $0.imports.contains("Foundation") }.map(\.name)
                == [])
    }

    /// The lookups load NSS modules, which crash a static program. The conversions replace bytes that are not UTF-8.
    @Test func `the released programs leave name lookups and text conversions to the system modules`() throws
    {
        let calls = [
            "getaddrinfo(", "getgrnam(", "getpwnam(", "getpwuid(", "String(buffer:", "ByteBuffer(string:",
            "FileManager.", "CommandLine.arguments", "processInfo.environment",
        ]
        for target in try Self.targets.get()
        where target.isReleased && !target.path.hasPrefix("Sources/System/") {
            let text = target.lines.joined(separator: "\n")
            #expect(calls.filter { text.contains($0) } == [], "\(target.name)")
        }
    }
}
