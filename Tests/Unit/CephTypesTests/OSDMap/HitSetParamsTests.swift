import CephEncoding
import CephPlacement
import NIOCore
import Testing

@Suite struct HitSetParamsTests {
    private static let explicitHash: [UInt8] = [1, 1, 1, 0, 0, 0, 1]

    @Test(arguments: [(HitSetParams.explicitHash, UInt8(1)), (.explicitObject, 2)])
    func `an explicit hit set is encoded as its type alone`(params: HitSetParams, type: UInt8) throws {
        let bytes = ByteBuffer(bytes: [1, 1, 1, 0, 0, 0, type])
        #expect(CephEncoder.encode(params) == bytes)
        #expect(try CephDecoder.decode(HitSetParams.self, from: bytes) == params)
    }

    @Test func `a pool that was stored with a padded hit set keeps its bytes until the type is set again`()
        throws
    {
        var pool = PGPool()
        pool.hitSetParams = .explicitHash
        let plain = CephEncoder.encode(pool)
        var padded = Array(plain.readableBytesView)
        padded.replaceSubrange(
            try #require(padded.firstRange(of: Self.explicitHash)),
            with: [1, 1, 7, 0, 0, 0, 1, 1, 1, 0, 0, 0, 0])
        var bytes = ByteBuffer(bytes: padded)
        bytes.setInteger(UInt32(padded.count - 6), at: 2, endianness: .little)
        var stored = try CephDecoder.decode(PGPool.self, from: bytes)
        #expect(stored.hitSetParams == .explicitHash && CephEncoder.encode(stored) == bytes)
        stored.hitSetParams = .explicitHash
        #expect(CephEncoder.encode(stored) == plain)
    }
}
