import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore
import Testing

/// Covers each stored record whose encoding depends on the cluster's release.
@Suite struct NewerFieldsTests {
    private static let releases: [CephRelease] = [.pacific, .quincy, .reef, .squid, .tentacle, .umbrella]

    private func expectKept<Record: CephCodable>(
        _ base: Record, at release: CephRelease, _ change: (inout Record) -> Void
    ) throws {
        var record = base
        change(&record)
        let newest = CephEncoder.encode(record, level: .newest)
        #expect(newest != CephEncoder.encode(base, level: .newest))
        let reread = try CephDecoder.decode(Record.self, from: CephEncoder.encode(record, level: release))
        #expect(CephEncoder.encode(reread, level: .newest) == newest, "\(Record.self)")
    }

    @Test(arguments: releases)
    func `a field of a later release survives the next version`(release: CephRelease) throws {
        let time = UTime(seconds: 7)
        try expectKept(MonInfo(), at: release) { $0.added = time }
        try expectKept(MonMap(), at: release) { $0.ciphers = .strict }
        try expectKept(MgrMap(), at: release) { $0.flags = 1 }
        try expectKept(MgrMap(), at: release) { $0.forceDisabledModules = ["progress"] }
        try expectKept(FSMap(), at: release) { $0.born = time }
        try expectKept(MDSMap(), at: release) { $0.maxXattrSize = 1 }
        try expectKept(MDSMap(), at: release) { $0.balancerRankMask = "0x1" }
        try expectKept(MDSMap(), at: release) { $0.quiesceLeader = 4 }
        try expectKept(MDSMap(), at: release) { $0.quiesceMembers = [4] }
        try expectKept(EntityAuth(), at: release) { $0.pendingKey = CryptoKey(aes: (1, 2), created: time) }
        try expectKept(PGHistory(), at: release) { $0.durabilityTimes[5] = time }
        try expectKept(NVMeofMap(), at: release) { $0.tellsDifferences = 1 }
        try expectKept(LogSummary(), at: release) {
            $0.apply(LogVersion([LogEntry(channel: "cluster")], pruneChannelsTo: [:]), keeping: 5)
        }
        try expectKept(PGMapDigest(), at: release) { $0.unavailablePGs = [1: [PGID()]] }
        try expectKept(MgrStat(serviceMap: ServiceMap().encoded()), at: release) {
            $0.poolAvailability = [1: PoolAvailability(poolName: "p", since: time)]
        }
    }

    @Test(arguments: releases)
    func `the fields of an unknown release survive the next version`(release: CephRelease) throws {
        func expectTailKept<Record: CephCodable>(_ record: Record) throws {
            var bytes = Array(buffer: CephEncoder.encode(record, level: .newest)) + "future".utf8
            bytes[0] += 1
            var future = ByteBuffer(bytes: bytes)
            future.setInteger(UInt32(bytes.count - 6), at: 2, endianness: .little)
            let rewritten = CephEncoder.encode(
                try CephDecoder.decode(Record.self, from: future), level: release)
            #expect(
                rewritten.readableBytesView.first == bytes[0]
                    && Array(buffer: rewritten).suffix(6) == bytes.suffix(6), "\(Record.self)")
        }
        let records: [any CephCodable] = [
            MonInfo(), MonMap(), MgrMap(), FSMap(), MDSMap(), MDSInfo(), NVMeofMap(), LogSummary(),
            PGMapDigest(), PGHistory(),
        ]
        for record in records { try expectTailKept(record) }
    }
}
