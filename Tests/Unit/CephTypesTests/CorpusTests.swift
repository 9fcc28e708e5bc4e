import CephCommon
import CephEncoding
import CephTypes
import Foundation
import NIOCore
import Testing

/// Every object of the corpus, type by type. `CORPUS_TYPES=OSDMap,pg_pool_t` narrows a run down.
@Suite(.enabled(if: Corpus.isPresent, "CEPH_OBJECT_CORPUS is not set"))
struct CorpusTests {
    /// The versions whose bytes this library writes, and the release of each.
    static let written: [(version: String, release: CephRelease)] = [
        ("16.2.0-90-g50f1821b4c", .pacific), ("18.2.0", .reef), ("19.2.0-404-g78ddc7f9027", .squid),
        ("20.3.0-4314-g034eb49a9ce", .tentacle),
    ]

    static let typeNames: [String] = {
        let names = RecordCatalog.all.map { $0.cephTypeName }
        guard let wanted = ProcessInfo.processInfo.environment["CORPUS_TYPES"] else { return names }
        return names.filter(Set(wanted.split(separator: ",").map(String.init)).contains)
    }()

    /// The types that have a matching object. A test case for any other type would check nothing.
    private static func typeNames(having matches: (Corpus.Object) -> Bool) -> [String] {
        typeNames.filter { (try? Corpus.objects(of: $0).contains(where: matches)) == true }
    }

    private static let decodableTypes = typeNames { CorpusExceptions.undecodable[$0.key] == nil }
    private static let writtenTypes = typeNames { object in written.contains { $0.version == object.version }
    }
    private static let dumpedTypes = typeNames { FileManager.default.fileExists(atPath: $0.dumpPath) }

    /// A wrong path would otherwise leave the tests below without cases.
    @Test func `The corpus has objects to decode and to re-encode`() {
        #expect(!Self.decodableTypes.isEmpty)
        #expect(!Self.writtenTypes.isEmpty)
    }

    @Test(.enabled(if: Corpus.hasDumps, "CEPH_OBJECT_CORPUS_JSON is not set"))
    func `The directory of dumps has dumps to compare`() {
        #expect(!Self.dumpedTypes.isEmpty)
    }

    private func record(_ name: String) throws -> any CephRecord.Type {
        try #require(RecordCatalog.all.first { $0.cephTypeName == name })
    }

    @Test("Every object decodes to its last byte", arguments: decodableTypes)
    func decodes(_ name: String) throws {
        let type = try record(name)
        for object in try Corpus.objects(of: name) where CorpusExceptions.undecodable[object.key] == nil {
            do {
                _ = try type.decode(from: object.bytes)
            } catch {
                Issue.record("\(object.path): \(error)")
            }
        }
    }

    @Test("Objects of 16.2 and later re-encode to the same bytes", arguments: writtenTypes)
    func reencodes(_ name: String) throws {
        let type = try record(name)
        for (version, release) in Self.written {
            for object in try Corpus.objects(of: name, version: version)
            where CorpusExceptions.undecodable[object.key] == nil
                && CorpusExceptions.notReencoded[object.key] == nil
            {
                let earlier = CorpusExceptions.earlier["\(object.version)/\(name)"]
                let again = try type.decode(from: object.bytes).encoded(level: earlier?.release ?? release)
                #expect(again == object.bytes, "\(object.key)")
            }
        }
    }

    @Test(
        "Dumps hold every field of Ceph's dumps, with its value",
        .enabled(if: Corpus.hasDumps, "CEPH_OBJECT_CORPUS_JSON is not set"), arguments: dumpedTypes)
    func dumps(_ name: String) throws {
        let type = try record(name)
        var compared = 0
        for object in try Corpus.objects(of: name) where CorpusExceptions.undecodable[object.key] == nil {
            // Only objects that Ceph 14.2 could decode have a dump.
            guard let expected = object.dump else { continue }
            let wanted = try JSONSerialization.jsonObject(with: expected)
            compared += 1
            let text = CephFormatter.format(try type.decode(from: object.bytes), as: .json)
            let found = try JSONSerialization.jsonObject(with: Data(text.utf8))
            let all = differences(wanted, found).filter {
                CorpusExceptions.explanation(of: $0, in: name) == nil
            }
            #expect(all.isEmpty, "\(object.path): \(all.prefix(5).joined(separator: "; "))")
        }
        #expect(compared > 0)
    }
}

extension Corpus.Object {
    /// `VERSION/TYPE/HASH`.
    var key: String { "\(version)/\(type)/\(name)" }
}
