import SeededRandom
import Testing

@testable import DatabaseReader

@Suite("Ranges of deleted keys")
struct DeletedRangesTests {
    @Test("The newest of overlapping ranges decides each key")
    func overlapping() {
        var random = SeededRandom(seed: 12)
        for _ in 0..<200 {
            let ranges = (0..<Int.random(in: 0...12, using: &random)).map { _ in
                DeletedRange(
                    start: [UInt8.random(in: 0..<40, using: &random)],
                    end: [UInt8.random(in: 0..<40, using: &random)],
                    sequence: UInt64.random(in: 1..<20, using: &random))
            }
            let pieces = DeletedRanges(ranges)
            for key in UInt8(0)..<41 {
                let newest =
                    ranges.filter { $0.start[0] <= key && key < $0.end[0] }.map(\.sequence).max() ?? 0
                for sequence in [UInt64(0), 5, 10, 19] {
                    let entry = InternalKey(userKey: [key], trailer: sequence << 8 | 1)
                    let isHidden = pieces.hide(entry.view)
                    #expect(isHidden == (newest > sequence))
                }
            }
        }
    }
}
