import Foundation
import TestSupport
import Testing

@Suite struct ReportTests {
    @Test func `A store's page shows its cluster and its corruption, and no keys`() throws {
        let directory = try TemporaryDirectory()
        let store = try SmallStore.copy(in: directory)
        try Tool.run(store, "rm", "osdmap", "full_7", "--no-undo")
        let before = try FileState.all(below: store)
        let page = try Tool.run(store, "report", "--html", "-")
        #expect(page.status == 0, "\(page.errorText)")
        #expect(try FileState.all(below: store) == before)
        #expect(page.text.contains("\"live\":false"))
        #expect(page.text.contains("osdmap/full_7: is missing"))
        #expect(!page.text.contains("\"DATA\""))
        let keys = try Tool.run(store, "ask", "auth", "ls").text.matches(of: /key: (\S+)/).map(\.output.1)
        #expect(!keys.isEmpty)
        for key in keys { #expect(!page.text.contains(key)) }
    }
}
