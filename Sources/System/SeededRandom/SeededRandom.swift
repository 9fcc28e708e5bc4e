/// A SplitMix64 generator. A seed produces the same numbers on every machine, so failures are reproducible.
package struct SeededRandom: RandomNumberGenerator {
    private var state: UInt64

    package init(seed: UInt64) { state = seed }

    package mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }

    /// Returns `count` random bytes.
    /// - Parameter compressible: whether eight spaces follow every eight random bytes.
    package mutating func bytes(_ count: Int, compressible: Bool) -> [UInt8] {
        var bytes = [UInt8](repeating: 0x20, count: count + 8)
        bytes.withUnsafeMutableBytes { bytes in
            for offset in stride(from: 0, to: count, by: compressible ? 16 : 8) {
                bytes.storeBytes(of: next().littleEndian, toByteOffset: offset, as: UInt64.self)
            }
        }
        bytes.removeLast(8)
        return bytes
    }
}
