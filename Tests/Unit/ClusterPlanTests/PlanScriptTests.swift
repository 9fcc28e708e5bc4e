import Foundation
import NIOCore
import TestSupport
import Testing

@testable import ClusterPlan

struct PlanScriptTests {
    private func words(_ text: String) throws -> [[String]] {
        try PlanScript.commands(in: Array(text.utf8)).map(\.words)
    }

    @Test(arguments: ["\n", "\r\n", "\r"])
    func `comments, blank lines, prompts and the program's name are ignored`(end: String) throws {
        let lines = [
            "\u{feff}#!/bin/sh", "", "  ceph osd out 1  # first", "$ sudo /usr/bin/ceph osd \\",
            "\tout\u{a0}2 -f json",
            "monctl osd in 1; osd in 2",
        ]
        let commands = try PlanScript.commands(in: Array(lines.joined(separator: end).utf8))
        #expect(
            commands.map { $0.words.joined(separator: " ") } == [
                "osd out 1", "osd out 2", "osd in 1", "osd in 2",
            ])
        #expect(commands.map(\.line) == [3, 4, 6, 6])
    }

    @Test func `a file in UTF-16 is read like one in UTF-8`() throws {
        let bytes: [UInt8] = [0xff, 0xfe] + "osd out 1\r\n".utf8.flatMap { [$0, 0] }
        #expect(try PlanScript.commands(in: bytes).map { $0.words.joined(separator: " ") } == ["osd out 1"])
    }

    @Test func `quotes and backslashes work as in a shell`() throws {
        #expect(
            try words(#"a 'b $c' "d \"e\" \f" g\ h '' i#j"#) == [
                ["a", "b $c", #"d "e" \f"#, "g h", "", "i#j"]
            ])
        #expect(try words("config-key set -- -f x") == [["config-key", "set", "-f", "x"]])
    }

    @Test func `a command's input comes from the file that it names`() throws {
        let directory = try TemporaryDirectory()
        try "value".write(toFile: "\(directory.path)/in", atomically: true, encoding: .utf8)
        let commands = try PlanScript.commands(
            in: Array("ceph -i \(directory.path)/in config-key set k".utf8))
        #expect(
            commands == [
                PlannedCommand(["config-key", "set", "k"], input: ByteBuffer(string: "value"), line: 1)
            ])
    }

    @Test(arguments: [
        ("# plan: fail h3", "a type and a name"), ("# plan: add host h9 12x16", "12x16TB"),
        ("osd out 'one\nosd in 2", "not closed"),
        ("ceph", "missing command"),
        ("osd pool create \u{201c}a\u{201d}", "typographic"), ("osd setcrushmap -i", "requires a value"),
        ("osd setcrushmap -i /nonexistent", "cannot read /nonexistent"),
        ("osd setcrushmap -i -", "name a file"),
        ("\0\0", "not text"),
    ])
    func `an error names the line and the cause`(line: String, cause: String) throws {
        let error = try #require(throws: PlanError.self) { try words("# first\nosd set noout\n\(line)\n") }
        #expect(error.description.hasPrefix("line 3: ") && error.description.contains(cause), "\(error)")
    }
}
