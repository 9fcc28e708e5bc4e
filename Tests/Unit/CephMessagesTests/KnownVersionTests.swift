import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestSupport
import Testing

/// The message versions that daemons and clients of 18.2 and 20.2 send to monitors, according to their
/// sources. All of them must decode completely. Add a column for each newly supported release.
@Suite struct KnownVersionTests {
    /// The header versions in 18.2 and 20.2; nil if the release does not send the message.
    struct Row: Sendable, CustomTestStringConvertible {
        let kind: any CephMessage.Type
        let reef: UInt16?
        let tentacle: UInt16?

        init(_ kind: any CephMessage.Type, _ reef: UInt16?, _ tentacle: UInt16?) {
            (self.kind, self.reef, self.tentacle) = (kind, reef, tentacle)
        }

        var testDescription: String { "\(kind)" }
    }

    static let messages: [Row] = [
        // OSDs
        Row(MOSDBoot.self, 7, 7), Row(MOSDAlive.self, 1, 1), Row(MOSDBeacon.self, 3, 3),
        Row(MOSDFailure.self, 4, 4), Row(MOSDFull.self, 1, 1), Row(MOSDMarkMeDown.self, 4, 4),
        Row(MOSDMarkMeDead.self, 1, 1), Row(MOSDPGTemp.self, 2, 2), Row(MOSDPGCreated.self, 1, 1),
        Row(MOSDPGReadyToMerge.self, 1, 1), Row(MMonGetPurgedSnaps.self, 1, 1), Row(MRemoveSnaps.self, 1, 1),
        // Managers
        Row(MMgrBeacon.self, 11, 11), Row(MMonMgrReport.self, 3, 3),
        // MDS daemons
        Row(MMDSBeacon.self, 8, 8), Row(MMDSLoadTargets.self, 1, 1),
        // Gateways
        Row(MNVMeofGwBeacon.self, nil, 2),
        // All programs
        Row(MAuth.self, 1, 1), Row(MMonCommand.self, 1, 1), Row(MCommand.self, 1, 1),
        Row(MMonSubscribe.self, 3, 3), Row(MMonGetMap.self, 1, 1), Row(MMonGetOSDMap.self, 1, 1),
        Row(MMonGetVersion.self, 1, 1), Row(MGetConfig.self, 1, 1), Row(MLog.self, 1, 1),
        Row(MPing.self, 1, 1),
        Row(MPoolOp.self, 4, 4), Row(MStatfs.self, 2, 2), Row(MGetPoolStats.self, 1, 1),
    ]

    @Test(arguments: messages)
    func `each message decodes up to the version in which it is sent`(_ row: Row) {
        #expect(row.kind.headVersion >= row.reef ?? 0 && row.kind.headVersion >= row.tentacle ?? 0)
    }

    /// Messages that daemons and clients of 20.2.4 sent to a monitor.
    private static func recorded() throws -> [(kind: String, message: FramedMessage)] {
        let directory = "\(Fixtures.directory)/messages/tentacle"
        return try files(in: directory).map {
            ($0, try FramedMessage(ByteBuffer(file: "\(directory)/\($0)")))
        }
    }

    @Test func `messages of 20_2 decode completely, and re-encode to the same bytes`() throws {
        for (kind, framed) in try Self.recorded() {
            let message = try framed.decode(features: .tentacle)
            #expect("\(type(of: message))" == kind)
            #expect(try framed.bytesLeftBehind() == 0, "\(kind)")
            let (front, version) = message.encodedPayload(features: .tentacle)
            #expect(front == framed.front, "\(kind)")
            #expect(version == framed.versions, "\(kind)")
        }
    }

    @Test func `an OSD of 20_2 reports which maps it has`() throws {
        let framed = try #require(try Self.recorded().first { $0.kind == "MOSDBoot" }).message
        let boot = try #require(try framed.decode() as? MOSDBoot)
        #expect(boot.superblock.oldestMap == 1 && boot.superblock.newestMap == 63)
        #expect(boot.superblock.hasMaps == true && boot.superblock.unknownTail.isEmpty)
    }

    /// A record within those messages.
    struct Record: Sendable, CustomTestStringConvertible {
        let name: String
        let reef: UInt8
        let tentacle: UInt8
        /// Whether a record of this version and release has fields that the decoder does not know.
        let hasUnknown: @Sendable (UInt8, CephRelease) throws -> Bool

        init<T: CephCodable & TailKeeping & Sendable>(
            _ value: @autoclosure @escaping @Sendable () -> T, _ reef: UInt8, _ tentacle: UInt8
        ) {
            (name, self.reef, self.tentacle) = ("\(T.self)", reef, tentacle)
            hasUnknown = { version, release in
                var bytes = CephEncoder.encode(value(), features: .all(of: release), level: release)
                bytes.setInteger(version, at: bytes.readerIndex)
                return try !CephDecoder.decode(T.self, from: bytes, named: "record").unknownTail.isEmpty
            }
        }

        var testDescription: String { name }
    }

    static let records: [Record] = [
        Record(OSDSuperblock(), 10, 11),
        Record(HealthCheckMap(), 1, 1), Record(HealthCheck(), 2, 2), Record(ProgressEvent(), 2, 2),
        Record(ServiceMap(), 1, 1), Record(ServiceMap.Service(), 1, 1), Record(ServiceMap.Daemon(), 2, 2),
        Record(PGMapDigest(), 4, 5), Record(OSDStat(), 14, 14),
        Record(ModuleInfo(), 2, 2), Record(ModuleOption(), 1, 1),
        Record(
            CommandDescription(signature: "", help: "", module: "", requiredPermissions: ""), 1, 1),
        Record(MDSHealth(), 1, 1), Record(MDSHealth.Metric(), 1, 1),
    ]

    @Test(arguments: records)
    func `records within messages decode completely, and newer fields are preserved`(_ record: Record) throws
    {
        #expect(try !record.hasUnknown(record.reef, .reef))
        #expect(try !record.hasUnknown(record.tentacle, .tentacle))
        #expect(try record.hasUnknown(record.tentacle + 1, .tentacle))
    }
}
