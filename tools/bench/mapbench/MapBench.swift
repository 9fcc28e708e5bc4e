import ArgumentParser
import CTCMalloc  // the daemon's allocator
import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import NIOCore

/// The counterpart to osdmaptool in `tools/bench/maps`. `load`, `rewrite` and `map` each do the same
/// work as one run of osdmaptool.
@main
struct MapBench: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mapbench", abstract: "Benchmarks operations on a large osdmap.",
        subcommands: [
            Make.self, Load.self, Rewrite.self, MapAll.self, Ask.self, ArchiveYear.self, MakeStatistics.self,
            Plan.self, Sweep.self,
        ])

    // File I/O avoids copies, so that the measurement covers only decoding and encoding.

    static func bytes(of path: String) throws -> ByteBuffer {
        let file = try open(path, O_RDONLY)
        defer { close(file) }
        let size = Int(lseek(file, 0, SEEK_END))
        lseek(file, 0, SEEK_SET)
        var buffer = ByteBufferAllocator().buffer(capacity: size)
        buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: size) {
            Glibc.read(file, $0.baseAddress, size)
        }
        guard buffer.readableBytes == size else { throw CocoaError(.fileReadUnknown) }
        return buffer
    }

    static func read(_ path: String) throws -> OSDMap { try OSDMap.decode(from: try bytes(of: path)) }

    static func write(_ map: OSDMap, _ path: String) throws {
        // osdmaptool encodes with all features.
        let bytes = map.encodedWithCRC(features: .all).bytes
        let file = try open(path, O_WRONLY | O_CREAT | O_TRUNC)
        defer { close(file) }
        let written = bytes.withUnsafeReadableBytes { Glibc.write(file, $0.baseAddress, $0.count) }
        guard written == bytes.readableBytes else { throw CocoaError(.fileWriteUnknown) }
    }

    private static func open(_ path: String, _ flags: Int32) throws -> Int32 {
        let file = Glibc.open(path, flags, 0o644)
        guard file >= 0 else { throw CocoaError(.fileReadUnknown, userInfo: [NSFilePathErrorKey: path]) }
        return file
    }

    struct Make: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Generates an osdmap for a cluster of the given size.")

        @Argument(help: "osdmap file") var path: String
        @Option(help: "number of OSDs") var osds: Int32 = 10_000
        @Option(help: "number of pools") var pools: Int64 = 100
        @Option(help: "PGs per pool") var pgs: UInt32 = 10_000

        func run() throws {
            let cluster = LargeCluster(osds: osds, pools: pools, pgs: pgs)
            try MapBench.write(try cluster.map(), path)
        }
    }

    struct Load: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Decodes an osdmap and maps one PG.")

        @Argument(help: "osdmap file") var path: String

        func run() throws {
            print(try MapBench.read(path).placement(of: PGID(pool: 1, seed: 0)))
        }
    }

    struct Rewrite: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Applies a CRUSH map to an osdmap as an incremental does, and writes the result.")

        @Argument(help: "osdmap file") var path: String
        @Argument(help: "compiled CRUSH map file") var crush: String

        func run() throws {
            var map = try MapBench.read(path)
            let bytes = try MapBench.bytes(of: crush)
            // osdmaptool reads the file once to determine its type.
            guard try CrushMap.decode(from: bytes).maxDevices <= map.maxOSD else { throw ExitCode.failure }
            var change = OSDMap.Incremental()
            change.fsid = map.fsid
            change.epoch = map.epoch + 1
            change.crush = bytes
            try map.apply(change)
            map.epoch += 1
            try MapBench.write(map, path)
        }
    }

    struct MapAll: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "map", abstract: "Maps every PG and counts the PGs per OSD.")

        @Argument(help: "osdmap file") var path: String
        @Flag(help: "print each PG's mapping, as osdmaptool --test-map-pgs-dump-all does") var dump =
            false

        func run() throws {
            let map = try MapBench.read(path)
            let mapper = PGMapper(map)
            var pgs = [Int](repeating: 0, count: Int(map.maxOSD))
            var primaries = pgs
            let output = FileHandle.standardOutput
            for (number, pool) in map.pools {
                var text = ""
                for seed in 0..<pool.pgNum {
                    let pg = PGID(pool: number, seed: seed)
                    mapper.locate(pg)
                    for osd in mapper.placement.acting where pgs.indices.contains(Int(osd)) {
                        pgs[Int(osd)] += 1
                    }
                    let primary = Int(mapper.placement.actingPrimary)
                    if primaries.indices.contains(primary) { primaries[primary] += 1 }
                    if dump { text += "\(pg) \(mapper.placement)\n" }
                }
                if dump { output.write(Data(text.utf8)) }
            }
            if !dump { print(pgs.reduce(0, +), primaries.reduce(0, +)) }
        }
    }
}
