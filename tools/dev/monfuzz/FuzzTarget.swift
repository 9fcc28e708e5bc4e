import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import CephTypes
import Foundation
import MonitorStore
import NIOCore
import SeededRandom

/// A decoder or text parser to fuzz.
struct FuzzTarget {
    let name: String
    /// Valid inputs, which are then corrupted.
    var seeds: [[UInt8]]
    let damage: (inout SeededRandom, [UInt8]) -> [UInt8]
    /// Reads an input.
    /// - Returns: a closure that processes the value as the programs would.
    /// - Throws: a refusal (``isRefusal(_:)``) for malformed input. Any other error fails the run.
    let read: ([UInt8]) throws -> () throws -> Void

    /// The memory limits for decoding, and for processing the value.
    var reading = Bound.reading
    var using = Bound.using

    /// Returns whether an error is the expected rejection of malformed input.
    static func isRefusal(_ error: any Error) -> Bool {
        error is CephDecodingError || error is CrushTextError || error is KeyRingError
            || error is CapSyntaxError
    }

    /// The size limit for seeds. Larger objects are too slow.
    static let largestSeed = 1 << 20
    /// The limit on seeds per type from one store, which contains many versions of each record.
    static let seedsPerStore = 256
}

// MARK: Records

extension FuzzTarget {
    init(record type: any CephRecord.Type) {
        name = type.cephTypeName
        seeds = []
        if type is PGMap.Type { reading = .readingReports }
        if type is CrushMap.Type || type is OSDMap.Type || type is OSDMap.Incremental.Type {
            using = .usingDevices
        }
        damage = { Bool.random(using: &$0) ? $0.damage($1) : $0.damageInPlace($1) }
        read = { bytes in
            let value = try type.decode(from: ByteBuffer(bytes: bytes))
            return { Self.use(value) }
        }
    }

    /// Encodes and dumps a record, and exercises the maps, as the tools do.
    private static func use(_ value: any CephRecord) {
        _ = value.encoded()
        _ = value.encoded(features: [])
        _ = CephFormatter.format(value, as: .json)
        switch value {
        case let map as OSDMap:
            _ = map.printed(at: .pacific)
            let mapper = PGMapper(map)
            for (number, pool) in map.pools.elements.prefix(4) {
                for seed in 0..<min(pool.pgNum, 4) { mapper.locate(PGID(pool: number, seed: seed)) }
            }
        case let map as CrushMap: _ = try? map.decompiled(at: .pacific)
        default: break
        }
    }

    /// Returns the objects of a type from a directory with the layout of Ceph's object corpus.
    static func objects(of type: String, inCorpus corpus: String) throws -> [[UInt8]] {
        let files = FileManager.default
        let root = files.fileExists(atPath: "\(corpus)/archive") ? "\(corpus)/archive" : corpus
        var objects: [[UInt8]] = []
        for version in try files.contentsOfDirectory(atPath: root).sorted() {
            let directory = "\(root)/\(version)/objects/\(type)"
            for name in ((try? files.contentsOfDirectory(atPath: directory)) ?? []).sorted() {
                guard let bytes = files.contents(atPath: "\(directory)/\(name)"), bytes.count < largestSeed
                else { continue }
                objects.append(Array(bytes))
            }
        }
        return objects
    }

    /// Returns the values in a monitor's store whose type is known, grouped by type.
    static func values(ofStore path: String) throws -> [(type: any CephRecord.Type, values: [[UInt8]])] {
        var found: [String: (type: any CephRecord.Type, values: [[UInt8]])] = [:]
        let store = try SnapshotStore(path: try MonitorDirectory(path: path).database)
        try store.forEach { prefix, key, value in
            let type = StoredValues.type(prefix: String(cephBytes: prefix), key: String(cephBytes: key))
            if let type, value.count < largestSeed {
                var entry = found[type.cephTypeName] ?? (type, [])
                if entry.values.count < seedsPerStore { entry.values.append(Array(value)) }
                found[type.cephTypeName] = entry
            }
            return true
        }
        return found.sorted { $0.key < $1.key }.map(\.value)
    }
}

// MARK: Texts

extension FuzzTarget {
    private init(
        text name: String, seeds: [String], using: Bound = .using,
        read: @escaping (String) throws -> () throws -> Void
    ) {
        self.name = name
        self.seeds = seeds.map(\.cephBytes)
        self.using = using
        reading = .readingText
        damage = { $0.damageText($1) }
        self.read = { try read(String(cephBytes: $0)) }
    }

    static var texts: [FuzzTarget] {
        var targets = [
            FuzzTarget(text: "CRUSH text", seeds: SeedTexts.crush, using: .usingDevices) { text in
                let map = try CrushMap(text: text)
                return { use(map) }
            },
            FuzzTarget(text: "keyring text", seeds: SeedTexts.keyRings) { text in
                let ring = try KeyRing(bytes: ByteBuffer(bytes: text.cephBytes))
                return { _ = (ring.plain, ring.binary, ring.listing) }
            },
        ]
        for (service, seeds) in SeedTexts.capabilities {
            targets.append(
                FuzzTarget(text: "\(service) capability", seeds: seeds) { text in
                    // Only the newest grammar must accept the text; the oldest must not trap.
                    try? CapsValidation.validate(service: service, text: text, release: .pacific)
                    try CapsValidation.validate(service: service, text: text, release: .newest)
                    guard service == "mon" else { return {} }
                    let cap = try MonCap(text)
                    return {
                        _ = cap.description
                        _ = cap.isCapable(
                            AuthEntityName("client.a") ?? AuthEntityName(), service: "config-key",
                            command: "config-key set", arguments: ["key": "mgr/a"], needs: .all,
                            peer: EntityAddress())
                    }
                })
        }
        return targets
    }
}
