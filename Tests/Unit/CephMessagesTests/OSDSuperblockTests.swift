import CephEncoding
import CephMessages
import NIOCore
import Testing

@Suite struct OSDSuperblockTests {
    @Test(arguments: [.reef, .tentacle] as [CephRelease])
    func `an OSD's maps are the same in both encodings`(_ release: CephRelease) throws {
        var block = OSDSuperblock()
        (block.oldestMap, block.newestMap, block.mounted) = (5, 9, 8)
        let bytes = CephEncoder.encode(block, level: release)
        #expect(bytes.getInteger(at: bytes.readerIndex, as: UInt8.self) == (release == .reef ? 10 : 11))
        #expect(try CephDecoder.decode(OSDSuperblock.self, from: bytes, named: "superblock") == block)
    }

    @Test func `gaps between an OSD's maps are kept`() throws {
        var block = OSDSuperblock()
        (block.oldestMap, block.newestMap, block.missingMaps) = (5, 30, [10: 5, 20: 1])
        let bytes = CephEncoder.encode(block, level: .tentacle)
        let copy = try CephDecoder.decode(OSDSuperblock.self, from: bytes, named: "superblock")
        #expect(copy == block && copy.hasMaps == true)
        // Three runs: 5 to 9, 15 to 19, 21 to 30.
        var end = bytes
        end.moveReaderIndex(to: bytes.writerIndex - 28)
        let numbers = (0..<7).compactMap { _ in end.readInteger(endianness: .little, as: UInt32.self) }
        #expect(numbers == [3, 5, 5, 15, 5, 21, 10])
    }

    @Test func `invalid map ranges do not trap`() throws {
        let empty = CephEncoder.encode(OSDSuperblock(), level: .tentacle)
        for runs in [
            [(0, 0)], [(.max, 1)], [(.max, .max)], [(1, .max), (2, 5)], [(5, 9), (6, 1), (.max, 2)],
        ]
            as [[(UInt32, UInt32)]]
        {
            var bytes = empty
            let body = bytes.readableBytes - 6 + 8 * runs.count
            bytes.setInteger(UInt32(body), at: bytes.readerIndex + 2, endianness: .little)
            bytes.setInteger(UInt32(runs.count), at: bytes.writerIndex - 4, endianness: .little)
            for number in runs.flatMap({ [$0.0, $0.1] }) { bytes.writeInteger(number, endianness: .little) }
            let block = try CephDecoder.decode(OSDSuperblock.self, from: bytes, named: "superblock")
            #expect(block.newestMap >= block.oldestMap || block.newestMap == 0)
            _ = CephEncoder.encode(block, level: .tentacle)
        }
    }
}
