import CephCluster
import CephEncoding
import NIOCore
import TestSupport
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Compares parsed command lines with the JSON that `ceph` sends for them, using the commands of 16.2, 18.2
/// and 20.2 and their manager modules.
///
/// Each line of `typed.tsv` has the releases (p, r, t), the words, and the JSON, or `-` if Ceph rejects the
/// words. A `␣` is a space within a word.
@Suite struct CommandLineMatcherTests {
    private struct Release {
        let letter: Character
        let file: String
    }

    private static let releases = [
        Release(letter: "p", file: "descriptions.json"), Release(letter: "r", file: "descriptions-reef.json"),
        Release(letter: "t", file: "descriptions-tentacle.json"),
    ]

    private static func lines(_ name: String) throws -> [[Substring]] {
        String(decoding: try Fixtures.data("commands/\(name)"), as: UTF8.self).split(separator: "\n").map {
            $0.split(separator: "\t", maxSplits: 2)
        }
    }

    private static func matcher(_ release: Release) throws -> CommandLineMatcher {
        let described = ByteBuffer(bytes: try Fixtures.data("commands/\(release.file)"))
        let ofModules = try lines("modules.tsv").filter { $0[0].contains(release.letter) }.map { line in
            CommandDescription(
                signature: String(line[2]), help: "", module: "mgr", requiredPermissions: "r",
                flags: CommandDescription.Flags(rawValue: try #require(UInt64(line[1]))))
        }
        return CommandLineMatcher(try CommandLineMatcher(describedBy: described).commands + ofModules)
    }

    @Test(arguments: 0..<3) func `the same words send the same JSON as with ceph`(index: Int) throws {
        let release = Self.releases[index]
        let matcher = try Self.matcher(release)
        var count = 0
        for line in try Self.lines("typed.tsv") where line[0].contains(release.letter) {
            let words = line[1].split(separator: " ").map { $0.replacing("␣", with: " ") }
            let sent = (try? matcher.match(words.map(String.init)))
            let expected = line[2] == "-" ? nil : try CommandArguments(json: [String(line[2])])
            #expect(sent == expected, "\(line[1])")
            count += 1
        }
        #expect(count > 900)
    }

    @Test(.tier(.slow), arguments: (0..<3).suffix(Tier.current == .all ? 3 : 1))
    func `decoding only related commands changes no match`(index: Int) throws {
        let release = Self.releases[index]
        let described = ByteBuffer(bytes: try Fixtures.data("commands/\(release.file)"))
        let all = try CommandLineMatcher(describedBy: described)
        let typed = try Self.lines("typed.tsv").map { $0[1].split(separator: " ").map(String.init) }
        let onePerFamily = Dictionary(typed.filter { (try? all.match($0)) != nil }.map { ($0[0], $0) }) { $1 }
        for words in onePerFamily.values {
            #expect(try CommandLineMatcher.match(words, describedBy: described) == all.match(words))
        }
        #expect(onePerFamily.count > 20)
    }

    @Test(arguments: [
        (#"{"a":{"sig":["osd"]},"b":["mon","x"], "c":"osdmap"}"#, #"{"a":{"sig":["osd"]}, "c":"osdmap"}"#),
        (#"{"a":"\"osd\",}","b":["\\","osd"]}"#, #"{"b":["\\","osd"]}"#),
        (#"{"a":"the osd"}"#, "{}"), (#"{"a":"osd\"#, "{}"), (#"]]"osd",{"#, "{}"), (#"""#, "{}"), ("", "{}"),
    ])
    func `the filter keeps whole members, also of malformed text`(text: String, kept: String) {
        let filtered = JSONFilter.object(text.utf8Span.span, withStringsStarting: Array("osd".utf8))
        #expect(String(decoding: filtered, as: UTF8.self) == kept)
    }

    @Test(arguments: [
        ("osd pool create p --pgnum 8", "there is no option --pgnum; did you mean --pg-num?"),
        ("osd pool create p --pg-num", "--pg-num needs a value"),
        ("osd reweight 0 2", "2 is more than 1"),
        ("fs new a/b m d", "a/b has characters"),
        ("osd find osd.x", "osd.x is not an osd id"),
        ("osd new 12", "12 is not a uuid"),
        ("mon add d nowhere", "nowhere is not an IP address"),
        ("pg map 1", "1 is not a PG id"),
        ("osd tier cache-mode hot writebac", "did you mean 'writeback'?"),
    ])
    func `a mistake is named`(typed: String, reason: String) throws {
        let matcher = try Self.matcher(Self.releases[2])
        let error = #expect(throws: CommandError.self) {
            try matcher.match(typed.split(separator: " ").map(String.init))
        }
        let status = error?.status ?? ""
        #expect(status.contains(reason) && status.contains("\nusage: "), "\(status)")
    }

    @Test func `an address may have its protocol before it`() throws {
        let words = ["mon", "add", "d", "v2:10.0.0.4:3300"]
        let arguments = try Self.matcher(Self.releases[0]).match(words)
        #expect(arguments["addr"] == .string("v2:10.0.0.4:3300"))
    }
}
