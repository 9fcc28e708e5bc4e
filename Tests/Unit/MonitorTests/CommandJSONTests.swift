import CephEncoding
import Foundation
import SeededRandom
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct CommandJSONTests {
    private func foundation(_ text: String) -> [String: CommandValue]? {
        try? JSONDecoder().decode([String: CommandValue].self, from: Data(text.utf8))
    }

    @Test(arguments: [
        "{}", " { } ", #"{"prefix":"osd dump"}"#, #"{"a": [], "b": ["x", "y"], "c": [1, -2], "d": [1, 2.5]}"#,
        #"{"t": true, "f":false, "i": 9223372036854775807, "n": -9223372036854775808, "x": 1.5e-3, "y": 0.25}"#,
        #"{"s": "\"\\\/\b\f\n\r\t\u0041\u00e9\ud83d\ude00", "é€😀": "é€😀"}"#,
        "{\n\t\"a\" :\r 1 , \"b\":2}", #"{"big": 18446744073709551616}"#,
    ])
    func `an object is read as Foundation reads it`(_ text: String) throws {
        let expected = try #require(foundation(text))
        #expect(try CommandJSON.values(in: Array(text.utf8)) == expected)
    }

    @Test func `a number is an integer only if written as one, and keeps its spelling`() throws {
        let text = #"{"a":1,"b":1.0,"c":1500.0,"d":[1.0,2.5],"prefix":"x"}"#
        let arguments = try CommandArguments(json: [text.replacing("1500.0", with: "1.5e3")])
        #expect(arguments["a"] == .int(1))
        #expect(arguments["b"] == .float(1))
        #expect(arguments["c"] == .float(1500))
        #expect(arguments["d"] == .floats([1, 2.5]))
        #expect(try arguments.json() == text)
        #expect(throws: CommandError.self) { try arguments.int("b") }
        #expect(throws: CommandError.self) { try arguments.float("a") }
    }

    @Test func `a boolean that older releases passed as a string is still accepted as one`() throws {
        let arguments = try CommandArguments(
            json: [#"{"a_b":"","c":"--c","d_e":"--d-e","f":true,"g":1,"prefix":"x"}"#])
        #expect(
            try ["a_b", "c", "d_e", "f", "h"].map(arguments.boolOrString) == [false, true, true, true, false])
        #expect(throws: CommandError.self) { try arguments.boolOrString("g") }
        #expect(throws: CommandError.self) { try arguments.bool("a_b") }
    }

    @Test(arguments: [
        "", "{", "}", "[]", "null", "1", #""a""#, "{a:1}", #"{"a"}"#, #"{"a":}"#, #"{,}"#, #"{"a":[,]}"#,
        #"{"a":null}"#, #"{"a":{}}"#, #"{"a":[[1]]}"#, #"{"a":[1,"x"]}"#, #"{"a":[true]}"#, #"{"a":.}"#,
        #"{"a":1e}"#, #"{"a":-}"#, #"{"a":tru}"#,
        #"{"a":"\x"}"#, #"{"a":"\xff"}"#, #"{"a":"b}"#,
        #"{"a":"b\"#, #"{"a":1e999}"#, #"{"a":NaN}"#,
    ])
    func `JSON that is not a command is rejected`(_ text: String) {
        #expect(foundation(text) == nil)
        #expect(throws: CommandJSON.Malformed.self) { try CommandJSON.values(in: Array(text.utf8)) }
    }

    @Test(
        arguments: [
            (#"{"a":1,}"#, .int(1)), (#"{"b":2,,"a":010}}"#, .int(10)), (#"{"a":+1} x"#, .int(1)),
            (#"{"a":[1,,2,]}"#, .ints([1, 2])), (#"{"a":.5}"#, .float(0.5)), (#"{"a":1.}"#, .float(1)),
            ("{\"a\":\"x\ty\n\"}", .string("x\ty\n")), (#"{"a":"DOMAIN\admin"}"#, .string("DOMAINdmin")),
            (#"{"a":"\x41\u12"}"#, .string("A12")),
            (#"{"a":"\ud800"}"#, .string(String(cephBytes: [0xed, 0xa0, 0x80]))),
        ] as [(String, CommandValue)])
    func `JSON that Ceph's lenient parser accepts has the same value`(text: String, value: CommandValue)
        throws
    {
        #expect(try CommandJSON.values(in: Array(text.utf8))["a"] == value)
    }

    @Test(arguments: 0..<20) func `special characters are detected at every position in a string`(
        place: Int
    ) throws {
        func read(_ bytes: [UInt8]) -> CommandValue? {
            let (before, after) = (String(repeating: "x", count: place), String(repeating: "y", count: 20))
            let text = Array(#"{"a":"\#(before)"#.utf8) + bytes + Array(#"\#(after)"}"#.utf8)
            guard case .string(let value)? = try? CommandJSON.values(in: text)["a"] else { return nil }
            return .string(String(value.dropFirst(place).dropLast(20)))
        }
        for byte in UInt8.min ... .max where !#""\"#.utf8.contains(byte) {
            #expect(read([byte]) == .string(String(cephBytes: [byte])))
        }
        #expect(read([UInt8(ascii: "\"")]) == nil)
        #expect(read(Array(#"\""#.utf8)) == .string("\""))
        #expect(read(Array("é".utf8)) == .string("é"))
    }

    @Test func `corrupt commands are rejected or parsed, and never trap`() {
        var random = SeededRandom(seed: 5)
        let text = Array(#"{"prefix": "a\u00e9\ud83d\ude00", "b": [1, 2.5e3], "c": ["x"], "d": true}"#.utf8)
        for _ in 0..<20_000 {
            var damaged = text
            for _ in 0..<Int.random(in: 1...4, using: &random) {
                let place = Int.random(in: 0..<damaged.count, using: &random)
                if Bool.random(using: &random) {
                    damaged[place] = UInt8.random(in: 0...255, using: &random)
                } else {
                    damaged.removeSubrange(place...)
                    break
                }
                if damaged.isEmpty { break }
            }
            _ = try? CommandJSON.values(in: damaged)
        }
    }
}

/// Decodes with Foundation, for comparison. Foundation treats 1.0 as an integer.
extension CommandValue: Decodable {
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let text = try? container.decode(String.self) {
            self = .string(text)
        } else if let truth = try? container.decode(Bool.self) {
            self = .bool(truth)
        } else if let number = try? container.decode(Int64.self) {
            self = .int(number)
        } else if let number = try? container.decode(Double.self) {
            self = .float(number)
        } else if let texts = try? container.decode([String].self) {
            self = .strings(texts)
        } else if let numbers = try? container.decode([Int64].self) {
            self = .ints(numbers)
        } else {
            self = .floats(try container.decode([Double].self))
        }
    }
}
