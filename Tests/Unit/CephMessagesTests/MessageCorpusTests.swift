import CephEncoding
import CephMessages
import Foundation
import NIOCore
import Testing

/// Tests the messages of Ceph's object corpus, `archive/VERSION/objects/CLASS/HASH` below
/// `CEPH_OBJECT_CORPUS`. Ceph 14.2's dumps of them are `VERSION/CLASS/HASH.json` below
/// `CEPH_OBJECT_CORPUS_JSON`, which defaults to the corpus's path with `-json` appended.
@Suite(.enabled(if: MessageCorpus.root != nil, "CEPH_OBJECT_CORPUS is not set"))
struct MessageCorpusTests {
    @Test func `Every message is read to its last byte`() throws {
        let objects = try MessageCorpus.objects()
        #expect(objects.count > 600)
        for object in objects where MessageCorpus.unreadable[object.kind] == nil {
            let framed = try FramedMessage(ByteBuffer(file: object.path))
            #expect(MessageCatalog.message(of: framed.type) != nil, "\(object.key)")
            #expect(throws: Never.self, "\(object.key)") { _ = try framed.decode() }
            #expect(throws: Never.self, "\(object.key)") {
                let left = try framed.bytesLeftBehind()
                #expect(left == 0, "\(object.key)")
            }
        }
    }

    @Test func `Every message round-trips`() throws {
        for object in try MessageCorpus.objects() where MessageCorpus.unreadable[object.kind] == nil {
            let message = try FramedMessage(ByteBuffer(file: object.path)).decode()
            let (front, version) = message.encodedPayload()
            var again = CephDecoder(front)
            let copy = try type(of: message).init(from: &again, version: version.version)
            #expect(again.remaining == 0, "\(object.key)")
            // An embedded message is printed with its version, which changes on re-encoding.
            if !(message is MForward), !(message is MRoute) {
                #expect("\(copy)" == "\(message)", "\(object.key)")
            }
            let (second, _) = copy.encodedPayload()
            #expect(second == front, "\(object.key)")
        }
    }

    @Test(.enabled(if: MessageCorpus.hasDumps, "CEPH_OBJECT_CORPUS_JSON is not set"))
    func `Messages are printed as Ceph printed them`() throws {
        var compared = 0
        for object in try MessageCorpus.objects() where MessageCorpus.unreadable[object.kind] == nil {
            guard let dump = FileManager.default.contents(atPath: object.dumpPath),
                let fields = try JSONSerialization.jsonObject(with: dump) as? [String: Any],
                let summary = fields["summary"] as? String
            else { continue }
            let text = try "\(FramedMessage(ByteBuffer(file: object.path)).envelope())"
            compared += 1
            // Ceph 14.2 could not decode the embedded 0.94 beacon, so its output cannot be compared.
            guard !summary.hasPrefix("forward( ") else { continue }
            #expect(MessageCorpus.asNautilus(text) == MessageCorpus.asNautilus(summary), "\(object.key)")
        }
        #expect(compared > 0)
    }
}

enum MessageCorpus {
    struct Object {
        let version: String
        let type: String
        let name: String

        var kind: String { "\(version)/\(type)" }
        var key: String { "\(kind)/\(name)" }
        var path: String { "\(root ?? "")/archive/\(version)/objects/\(type)/\(name)" }
        var dumpPath: String { "\(dumps)/\(kind)/\(name).json" }
    }

    static let root = ProcessInfo.processInfo.environment["CEPH_OBJECT_CORPUS"]
    private static let namedDumps = ProcessInfo.processInfo.environment["CEPH_OBJECT_CORPUS_JSON"]
    private static let dumps = namedDumps ?? "\(root ?? "")-json"
    static var hasDumps: Bool { namedDumps != nil || FileManager.default.fileExists(atPath: dumps) }

    /// The messages that 16.2 cannot decode either, by version and class, with the reason.
    static let unreadable = [
        "0.52/MMonPaxos": "each service had its own Paxos, and the message another form: Ceph misreads it",
        "0.52/MMonProbe": "the form before 0.66, which Ceph misreads",
        "0.61.4-60-g24c59be/MMonProbe": "the form before 0.66, which Ceph misreads",
        "0.61.4-60-g24c59be/MMonSync": "another protocol of copying: Ceph ends with an assertion",
    ]

    /// Converts a description to the format of 14.2.
    static func asNautilus(_ text: String) -> String {
        var text = text
        for (pattern, with) in [
            // Octopus changed dates to ISO 8601, and added the leader and the status.
            ("(\\d{4}-\\d\\d-\\d\\d)T([0-9:.]+)\\+0000", "$1 $2"), (" leader -?\\d+", ""),
            (" status=\\d+", ""),
            (" seq=", " seq "), ("pgs seq \\d+", "pgs"), ("pgs tid \\d+", "pgs"),
        ] {
            text = text.replacingOccurrences(of: pattern, with: with, options: .regularExpression)
        }
        return text
    }

    /// The objects of all message types that this library supports.
    static func objects() throws -> [Object] {
        let names = Set(MessageCatalog.all.map { "\($0)" })
        return try files(in: "\(root ?? "")/archive").flatMap { version in
            try files(in: "\(root ?? "")/archive/\(version)/objects").filter(names.contains).flatMap { type in
                try files(in: "\(root ?? "")/archive/\(version)/objects/\(type)").map {
                    Object(version: version, type: type, name: $0)
                }
            }
        }
    }
}
