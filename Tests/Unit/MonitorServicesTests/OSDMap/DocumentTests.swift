import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct DocumentTests {
    @Test func `A long reply is rendered once per version`() throws {
        let (monitor, _) = try StubMonitor.newCluster()
        _ = try monitor.ask("osd setmaxosd", ["newmax": .int(300)])
        func dump(_ format: String) throws -> String {
            String(buffer: try monitor.ask("osd dump", ["format": .string(format)]).output)
        }
        let first = try dump("json")
        #expect(try dump("json") == first)
        #expect(try dump("json-pretty") != first)
        #expect(first.contains("\"max_osd\":300"))
        _ = try monitor.ask("osd set", ["key": "noout"])
        #expect(try dump("json").contains("noout"))
        #expect(try monitor.ask("osd dump", ["epoch": .int(9999)]).code == -2)
    }
}
