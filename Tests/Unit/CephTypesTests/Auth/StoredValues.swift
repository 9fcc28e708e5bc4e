import CephEncoding
import Foundation
import NIOCore
import TestSupport

/// Values of monitor stores, in files named PREFIX/KEY. Bytes that a file name cannot contain are
/// percent-encoded.
struct StoredValues {
    let directory: String

    /// A directory of `Tests/Fixtures` with values from a real 16.2 cluster.
    static func fixture(_ name: String) -> StoredValues {
        StoredValues(directory: fixturePath("\(name)/values"))
    }

    static func fixturePath(_ name: String) -> String {
        Repository.tests.appendingPathComponent("Fixtures/\(name)").path
    }

    static func text(_ name: String) throws -> String {
        String(decoding: try Data(contentsOf: URL(fileURLWithPath: fixturePath(name))), as: UTF8.self)
    }

    /// The recorded output of `ceph`, without the newline that it prints before JSON.
    static func answer(_ name: String) throws -> String {
        let text = try text(name)
        return name.hasSuffix(".json") ? String(text.drop { $0 == "\n" }) : text
    }

    /// All values of a prefix, in key order.
    func values(_ prefix: String) -> CephMap<String, ByteBuffer> {
        var values: CephMap<String, ByteBuffer> = [:]
        for name in (try? FileManager.default.contentsOfDirectory(atPath: "\(directory)/\(prefix)")) ?? [] {
            guard let key = name.removingPercentEncoding,
                let bytes = FileManager.default.contents(atPath: "\(directory)/\(prefix)/\(name)")
            else { continue }
            values[key] = ByteBuffer(bytes: bytes)
        }
        return values
    }

    func value(_ prefix: String, _ key: String) -> ByteBuffer? { values(prefix)[key] }
}

/// Decodes every prefix of `bytes`, and thousands of mutations. Each must give an error or a value, never a
/// trap.
func survives<T: CephDecodable>(_ type: T.Type, _ bytes: ByteBuffer, mutations: Int = 3000) {
    let original = bytes.byteArray
    for length in 0..<original.count {
        _ = try? CephDecoder.decode(type, from: ByteBuffer(bytes: original[..<length]))
    }
    var state: UInt64 = 0x9e37_79b9_7f4a_7c15
    func random(below limit: Int) -> Int {
        state ^= state << 13
        state ^= state >> 7
        state ^= state << 17
        return Int(state % UInt64(max(limit, 1)))
    }
    for _ in 0..<mutations {
        var mutated = original
        for _ in 0...random(below: 4) where !mutated.isEmpty {
            mutated[random(below: mutated.count)] =
                [0, 1, 0x7f, 0x80, 0xff, UInt8(random(below: 256))][random(below: 6)]
        }
        _ = try? CephDecoder.decode(type, from: ByteBuffer(bytes: mutated))
    }
}
