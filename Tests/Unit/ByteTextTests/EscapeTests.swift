import ByteText
import Foundation
import SeededRandom
import TestSupport
import Testing

/// Reads each language back with a real parser.
@Suite struct EscapeTests {
    private let texts: [String]
    private let directory: TemporaryDirectory

    init() throws {
        var random = SeededRandom(seed: 3)
        texts = (0..<300).map { _ in String(cephBytes: AwkwardBytes.random(using: &random)) }
        directory = try TemporaryDirectory()
    }

    /// Runs a program on a file, and splits its output at zero bytes.
    private func read(_ text: String, with program: String, _ arguments: String...) throws -> [[UInt8]] {
        let path = "\(directory.path)/input"
        try Data(text.cephBytes).write(to: URL(filePath: path))
        let result = try Program.run(program, arguments + [path])
        #expect(result.status == 0, "\(result.errorText)")
        return result.output.split(separator: 0).map(Array.init)
    }

    @Test(arguments: ["sh", "bash"]) func `a shell reads each word back`(shell: String) throws {
        let script = texts.map { "printf '%s\\0' \(Escape.shellWord($0))\n" }.joined()
        #expect(AwkwardBytes.isSafeToShow(script.cephBytes))
        #expect(try read(script, with: shell) == texts.map(\.cephBytes))
    }

    @Test(.tier(.ceph)) func `jq reads each string back, with invalid bytes visibly escaped`() throws {
        let shown = texts.map(Escape.unicode)
        let document = Escape.script(json: "[\(shown.map(Escape.json).joined(separator: ","))]".cephBytes)
        #expect(!document.contains(UInt8(ascii: "<")))
        #expect(
            try read(String(cephBytes: document), with: "jq", "-j", #".[] + "\u0000""#)
                == shown.map(\.cephBytes))
        #expect(
            Escape.unicode(String(cephBytes: [0x65, 0xcc, 0x81, 0xff])).cephBytes
                == Array("e\u{301}\\xff".utf8))
    }

    @Test(.tier(.ceph)) func `Prometheus's parser reads each label back`() throws {
        let metrics = texts.enumerated().map { "m{n=\"\($0)\",v=\"\(Escape.prometheusLabel($1))\"} 1\n" }
            .joined()
        let program = """
            import sys
            from prometheus_client.parser import text_fd_to_metric_families as parse
            for family in parse(open(sys.argv[1], encoding='utf-8', newline='\\n')):
                for sample in family.samples: sys.stdout.buffer.write(sample.labels['v'].encode() + b'\\0')
            """
        #expect(
            try read(metrics, with: "/usr/bin/python3", "-c", program)
                == texts.map { Escape.terminal($0).cephBytes })
    }

    @Test(.tier(.ceph)) func `an XML parser reads each element back`() throws {
        let elements = texts.map { "<\(Escape.xmlName($0)) a='\(Escape.html($0))'/>" }.joined()
        let program = """
            import sys, xml.etree.ElementTree as tree
            for item in tree.parse(sys.argv[1]).getroot(): sys.stdout.buffer.write(item.get('a').encode() + b'\\0')
            """
        #expect(
            try read("<r>\(elements)</r>", with: "/usr/bin/python3", "-c", program)
                == texts.map { $0.onOneLine.cephBytes })
    }

    @Test func `text for a terminal has no control characters`() {
        #expect(texts.allSatisfy { AwkwardBytes.isSafeToShow(Escape.terminal($0).cephBytes) })
        #expect(
            texts.allSatisfy {
                !Escape.line($0).utf8.contains(0x0a) && !Escape.logLine($0).utf8.contains(0x0a)
            })
    }
}
