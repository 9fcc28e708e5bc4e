import CephTypes
import Foundation
import TestSupport
import Testing

/// Reading an unknown option aborts the program, so this suite checks every option name in the sources.
@Suite("Readers of options") struct OptionReadersTests {
    /// The reads of options in a source text that would fail.
    private func mistakes(in text: String) -> (reads: Int, mistakes: [String]) {
        var (reads, mistakes) = (0, [String]())
        let read = /(?:[oO]ptions|configuration)\s*\.(bool|duration|float|int|string|uuid)\(\s*"([^"]+)"/
        for match in text.matches(of: read) {
            reads += 1
            let (reader, name) = (String(match.1), String(match.2))
            let options = ConfigOptionTable.at(.pacific).sorted.filter { matches($0.name, name) }
            let found = options.isEmpty ? [ConfigOptionTable.option(named: name)].compactMap(\.self) : options
            if found.isEmpty { mistakes.append("no option is named \(name)") }
            for option in found where !types(of: reader).contains(option.type) {
                mistakes.append("\(option.name) is \(option.type), and cannot be read with \(reader)(_:)")
            }
        }
        return (reads, mistakes)
    }

    /// `cephx_\(kind)_require_version` stands for several options.
    private func matches(_ name: String, _ pattern: String) -> Bool {
        guard let start = pattern.range(of: "\\("), let end = pattern.range(of: ")", options: .backwards)
        else {
            return name == pattern
        }
        return name.hasPrefix(pattern[..<start.lowerBound]) && name.hasSuffix(pattern[end.upperBound...])
    }

    private func types(of reader: String) -> [ConfigOption.ValueType] {
        switch reader {
        case "bool": [.bool]
        case "int": [.int, .uint, .size, .secs, .millisecs]
        case "float", "duration": [.float, .int, .uint, .size, .secs, .millisecs]
        case "uuid": [.uuid]
        default: ConfigOption.ValueType.allCases
        }
    }

    @Test func `Every option that the sources read exists and has the type that they expect`() throws {
        let package = Repository.root
        var reads = 0
        for folder in ["Sources", "tools"] {
            let folder = package.appending(path: folder)
            for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path)
            where path.hasSuffix(".swift") {
                let text = try String(contentsOf: folder.appending(path: path), encoding: .utf8)
                let found = mistakes(in: text)
                reads += found.reads
                #expect(found.mistakes.isEmpty, "\(path)")
            }
        }
        #expect(reads > 150)
    }

    /// All string literals below `Sources`, except in the tables that declare the options.
    private func quotedWords() throws -> Set<String> {
        let sources = Repository.root.appending(path: "Sources")
        var words: Set<String> = []
        for path in try FileManager.default.subpathsOfDirectory(atPath: sources.path)
        where path.hasSuffix(".swift") && !path.contains("Config/Options/") {
            let text = try String(contentsOf: sources.appending(path: path), encoding: .utf8)
            words.formUnion(text.matches(of: /"([a-z][a-z0-9_]+)"/).map { String($0.1) })
            guard text.contains(#"cephx_\(kind)_require_"#) else { continue }
            for kind in ["cluster", "service"] {
                words.formUnion(["cephx_\(kind)_require_signatures", "cephx_\(kind)_require_version"])
            }
        }
        return words
    }

    /// `read-by-ceph-mon.txt` lists the options that ceph-mon 20.2 reads, except those that only affect
    /// clients or other daemons.
    @Test func `Every option that ceph-mon reads is also read here, or is listed as unused`() throws {
        let words = try quotedWords()
        let names = try ConfigFixtures.text("read-by-ceph-mon.txt").split(separator: "\n").map(String.init)
        #expect(names.count > 350)
        for name in names {
            let option = try #require(ConfigOptionTable.option(named: name), "\(name)")
            #expect(
                option.isUnusedByMonitor != words.contains(name),
                "\(name) must be either read or in ConfigOption+Unused.swift")
        }
    }

    @Test func `A wrong name and a wrong type are found`() {
        #expect(mistakes(in: #"options.int("mon_max_osd")"#).mistakes.isEmpty)
        #expect(mistakes(in: #"options.int("mon_fast_failover")"#).mistakes.count == 1)
        #expect(mistakes(in: #"monitor.options.int("mon_max_osds")"#).mistakes.count == 1)
        #expect(mistakes(in: #"options.bool("mon_max_osd")"#).mistakes.count == 1)
        #expect(mistakes(in: #"options.bool("cephx_\(kind)_require_signatures")"#).mistakes.isEmpty)
        #expect(mistakes(in: #"options.bool("cephx_\(kind)_require_version")"#).mistakes.count > 1)
    }
}
