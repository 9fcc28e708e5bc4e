import CephEncoding
import Foundation
import Messenger
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import MonitorDaemon

/// Tests the admin socket's features for programs: `ceph-exporter`, `ceph tell mon.a messenger dump`, and
/// output files.
@Suite struct ExporterTests {
    private static func text(_ command: String, _ commands: AdminCommands) -> String {
        var output = ByteBuffer()
        commands.run(command) { output = $0 }
        return String(buffer: output)
    }

    @Test func `the exporter finds every counter with its schema, and sees that the daemon is alive`() throws
    {
        try AdminTesting.withCommands { commands, _ in
            #expect(Self.text(#"{"prefix":"0"}"#, commands) == "2")
            for kind in ["dump", "schema"] {
                let plain = try AdminTesting.answer(#"{"prefix":"perf \#(kind)"}"#, commands)
                let labeled = try AdminTesting.answer(#"{"prefix":"counter \#(kind)"}"#, commands)
                #expect(Set(plain.keys) == Set(labeled.keys) && plain.count > 5)
                for (group, counters) in plain {
                    let list = try #require(labeled[group] as? [[String: Any]])
                    #expect(list.count == 1 && (list[0]["labels"] as? [String: String])?.isEmpty == true)
                    let names = (list[0]["counters"] as? [String: Any])?.keys.sorted()
                    #expect(names == (counters as? [String: Any])?.keys.sorted(), "\(group)")
                }
            }
        }
    }

    @Test func `messenger dump shows the requested details of connections`() throws {
        try AdminTesting.withCommands { commands, _ in
            commands.messengers["mon"] = commands.counters.messenger
            let names = try AdminTesting.answer(#"{"prefix":"messenger dump"}"#, commands)
            #expect(names["messengers"] as? [String] == ["mon"])
            func dump(_ more: String) throws -> Set<String> {
                let answer = try AdminTesting.answer(
                    #"{"prefix":"messenger dump","msgr":"mon"\#(more)}"#, commands)
                #expect(answer["name"] as? String == "mon")
                return Set(try #require(answer["messenger"] as? [String: Any]).keys)
            }
            let lists: Set = [
                "listen_sockets", "connections", "anon_conns", "accepting_conns", "deleted_conns",
            ]
            #expect(try dump("").isSuperset(of: lists))
            #expect(try dump(#","dumpcontents":["connections"]"#).intersection(lists) == ["connections"])
            let unknown = Self.text(#"{"prefix":"messenger dump","msgr":"osd"}"#, commands)
            #expect(unknown.hasPrefix("ERROR: (2) No such file or directory\nno messenger 'osd'"))
        }
    }

    @Test func `output goes to a new file, and never overwrites one`() throws {
        let directory = try TemporaryDirectory()
        let path = "\(directory.path)/answer"
        try AdminTesting.withCommands { commands, _ in
            let ask = #"{"prefix":"version","format":"json","output-file":"\#(path)"}"#
            let answer = try AdminTesting.answer(ask, commands)
            let written = try Data(contentsOf: URL(filePath: path))
            #expect(answer["path"] as? String == path && answer["len"] as? Int == written.count)
            #expect(try JSONSerialization.jsonObject(with: written) is [String: String])
            #expect(
                Self.text(ask, commands).hasPrefix(
                    "ERROR: (5) Input/output error\ncannot create output file \(path)"))
            #expect(try Data(contentsOf: URL(filePath: path)) == written)
            let plain = Self.text(#"{"prefix":"version","output-file":"\#(path)"}"#, commands)
            #expect(plain.hasPrefix("ERROR: (22) Invalid argument\nunsupported format for --output-file"))
        }
    }
}
