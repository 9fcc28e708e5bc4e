import CephCommon
import CephEncoding
import NIOCore
import Testing

@Suite struct FormatterTests {
    private func sample(_ style: CephFormatter.Style) -> String {
        var formatter = CephFormatter(style)
        formatter.object("a store") {
            $0.string("t/q\"uote and <tag>", "<x & 'y' \"z\">")
            $0.stream("a stream", "v")
            $0.float("ratio", 0.94999998807907104)
            $0.array("none") { _ in }
        }
        return formatter.text
    }

    /// As 16.2's `config-key dump` writes names.
    @Test("Names are written unchanged, except that XML replaces spaces outside streamed values")
    func names() {
        #expect(
            sample(.json) == #"""
                {"t/q"uote and <tag>":"<x & 'y' \"z\">","a stream":"v","ratio":0.94999998807907104,"none":[]}
                """#)
        #expect(
            sample(.xml) == """
                <a_store><t/q"uote_and_<tag>>&lt;x &amp; &apos;y&apos; &quot;z&quot;&gt;</t/q"uote_and_<tag>>\
                <a stream>v</a stream><ratio>0.94999998807907104</ratio><none></none></a_store>
                """)
        #expect(sample(.xmlPretty).hasSuffix(" <none>\n </none>\n</a_store>\n\n"))
    }

    @Test("Bytes that are not UTF-8 pass through names and values")
    func anyBytes() {
        let odd = String(cephBytes: [0x61, 0xff, 0xc3])
        for style in [CephFormatter.Style.json, .xml] {
            var formatter = CephFormatter(style)
            formatter.object("o") { $0.string(odd, odd) }
            #expect(formatter.output.byteArray.filter { $0 == 0xff }.count == (style == .xml ? 3 : 2))
        }
    }

    @Test("A long array is the same, however many threads write it", arguments: CephFormatter.Style.allCases)
    func parts(style: CephFormatter.Style) {
        @Sendable func write(_ list: inout CephFormatter, _ number: Int) {
            // The first thousand elements write nothing, so some parts are entirely empty.
            guard number >= 1000, number % 3 > 0 else { return }
            list.object("item") {
                $0.int("number", number)
                $0.float("weight", Double(number / 100) / 7)
                $0.float("nothing", -0.0)
                $0.strings("names", each: "name", ["osd.\(number)"])
            }
        }
        let numbers = 0..<5000
        var (one, many) = (CephFormatter(style), CephFormatter(style))
        one.object("document") {
            $0.int("first", 1)
            $0.array("items") { list in for number in numbers { write(&list, number) } }
            $0.array("none") { _ in }
            $0.int("last", 2)
        }
        many.object("document") {
            $0.int("first", 1)
            $0.array("items", of: numbers, write)
            $0.array("none", of: 0..<900, write)
            $0.int("last", 2)
        }
        #expect(one.output.readableBytes > 1000)
        #expect(one.text == many.text)
    }

    @Test("A streamed reply has no empty lines, and ends with a newline")
    func streamed() {
        #expect(CephFormatter.streamed(Array("a\n\n b\n \n".utf8)) == Array("a\n b\n \n".utf8))
        #expect(CephFormatter.streamed(Array("{}".utf8)) == Array("{}\n".utf8))
        #expect(CephFormatter.streamed([]) == [])
    }
}
