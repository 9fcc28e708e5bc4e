import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import NIOCore
import TestSupport

/// The OSD maps from the monitor stores of real clusters.
///
/// For each cluster, Tests/Fixtures/osdmap has `NAME.values`, an encoded std::map from `prefix/key` to value
/// with all incrementals, the last full map and a few more. It also has the output of that release's
/// osdmaptool for the last map: `NAME.osdmap.json` (`--dump json`), `.osdmap.txt` (`--print`) and
/// `.osdmap-pgs.txt` (`--test-map-pgs-dump-all`). The `-rich` clusters also have the monitor's replies to
/// `ceph osd dump`. The tools of 18.2 and 20.2 crash on `--dump json` for their maps.
///
/// `OSDMAP_VALUES` may name a directory with more clusters, as `CLUSTER/osdmap.KEY` files that include every
/// full map.
struct MapStore: CustomStringConvertible, Sendable {
    let name: String
    private let values: [String: ByteBuffer]

    static let fixtures: [MapStore] = [
        "pacific-rich", "pacific-quorum", "nautilus-rich", "reef-rich", "tentacle-rich",
    ].compactMap { name in
        guard let data = try? fixture("\(name).values") else { return nil }
        let map = try? CephDecoder.decode(CephMap<String, ByteBuffer>.self, from: ByteBuffer(bytes: data))
        return map.map { values in
            MapStore(name: name, values: Dictionary(uniqueKeysWithValues: values.map { ($0.key, $0.value) }))
        }
    }

    static let all: [MapStore] = fixtures + unpacked
    /// The stores for which monitor replies were recorded.
    static let answered = fixtures.filter { $0.name.hasSuffix("-rich") && !$0.name.hasPrefix("nautilus") }

    /// The release of the store's encodings and recorded output. The nautilus store was dumped with 16.2.
    var release: CephRelease {
        max(.pacific, name.split(separator: "-").first.flatMap(CephRelease.init(name:)) ?? .pacific)
    }

    private static var unpacked: [MapStore] {
        guard let directory = ProcessInfo.processInfo.environment["OSDMAP_VALUES"] else { return [] }
        let files = FileManager.default
        return ((try? files.contentsOfDirectory(atPath: directory)) ?? []).sorted().map { name in
            var values: [String: ByteBuffer] = [:]
            for file in (try? files.contentsOfDirectory(atPath: "\(directory)/\(name)")) ?? [] {
                let key = file.split(separator: ".", maxSplits: 1).joined(separator: "/")
                values[key] = ByteBuffer(
                    bytes: files.contents(atPath: "\(directory)/\(name)/\(file)") ?? Data())
            }
            return MapStore(name: "OSDMAP_VALUES/\(name)", values: values)
        }
    }

    static func fixture(_ file: String) throws -> Data {
        let tests = Repository.tests
        return try Data(contentsOf: tests.appendingPathComponent("Fixtures/osdmap/\(file)"))
    }

    static func text(_ file: String) throws -> String { String(decoding: try fixture(file), as: UTF8.self) }

    var description: String { name }

    /// The epochs that have an incremental, in order.
    var epochs: [Int] {
        values.keys.compactMap { $0.hasPrefix("osdmap/") ? Int($0.dropFirst(7)) : nil }.sorted()
    }
    func incremental(_ epoch: Int) -> ByteBuffer { values["osdmap/\(epoch)"] ?? ByteBuffer() }
    func full(_ epoch: Int) -> ByteBuffer? { values["osdmap/full_\(epoch)"] }
    var creating: ByteBuffer { values["osd_pg_creating/creating"] ?? ByteBuffer() }

    /// All values of a prefix, by key.
    func values(of prefix: String) -> [(key: String, value: ByteBuffer)] {
        values.filter { $0.key.hasPrefix(prefix + "/") }
            .map { (String($0.key.dropFirst(prefix.count + 1)), $0.value) }
    }

    /// The last full map.
    func last() throws -> OSDMap {
        try OSDMap.decode(from: full(epochs.last ?? 0) ?? ByteBuffer())
    }
}
