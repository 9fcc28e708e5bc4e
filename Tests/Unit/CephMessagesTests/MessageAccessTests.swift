import CephEncoding
import CephMessages
import Foundation
import TestSupport
import Testing

/// Tests the access rules that the message types declare.
@Suite struct MessageAccessTests {
    private static let page = Repository.root.appendingPathComponent("docs/access.md")

    /// `WRITE_DOCS=1` regenerates the table.
    @Test func `The documentation has the access table that the monitor enforces`() throws {
        let heading = "| message | senders | capability |\n| --- | --- | --- |\n"
        let text = try String(contentsOf: Self.page, encoding: .utf8)
        let begin = try #require(text.range(of: heading)).upperBound
        let table = Self.rows.joined()
        if ProcessInfo.processInfo.environment["WRITE_DOCS"] != nil {
            try (text[..<begin] + table).write(to: Self.page, atomically: true, encoding: .utf8)
        } else {
            #expect(text[begin...] == table, "run this test with WRITE_DOCS=1, and look at what changed")
        }
    }

    private static var rows: [String] {
        MessageCatalog.all.filter { $0.access != .nobody }.sorted { "\($0)" < "\($1)" }.map { kind in
            let access = kind.access
            let needed = [
                access.service.isEmpty ? "" : "`\(access.service)` `\(access.permissions)`", access.further,
            ].filter { !$0.isEmpty }
            return "| `\(kind)` | \(senders(access)) | \(needed.joined(separator: "; ")) |\n"
        }
    }

    private static func senders(_ access: MessageAccess) -> String {
        if access.allowsUnauthenticated { return "any peer, even unauthenticated" }
        if access.isForMembers { return "monitors in the monmap" }
        let kinds = [EntityType.mon, .osd, .mds, .mgr, .client].filter { access.admits($0) }.map(\.name)
        return kinds.count == 5 ? "any authenticated peer" : kinds.joined(separator: ", ")
    }

    @Test func `Messages reserved for monitors are never forwarded`() {
        for kind in MessageCatalog.all where !kind.access.admits(.client) && kind.access.admits(.mon) {
            #expect(!kind.access.isForwardable, "\(kind)")
        }
        #expect(MMonCommand.access.isForwardable)
        #expect(!MAuth.access.isForwardable)
        #expect(!UnknownMessage.access.isForwardable)
    }
}
