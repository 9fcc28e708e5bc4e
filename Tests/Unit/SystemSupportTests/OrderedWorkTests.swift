import Glibc
import Synchronization
import SystemSupport
import Testing

@Suite struct OrderedWorkTests {
    private struct Failure: Error, Equatable { let input: Int }

    private final class Counter: Sendable { let running = Atomic(0) }

    @Test func `results arrive in the order of their inputs, however long each takes`() throws {
        var results: [Int] = []
        try OrderedWork.run(
            0..<20,
            produce: { number in
                usleep(UInt32(number % 3 * 1000))
                return number * 2
            }, consume: { results.append($0) })
        #expect(results == (0..<20).map { $0 * 2 })
    }

    @Test func `the first error in that order ends the work, and no task outlives it`() {
        let counter = Counter()
        var results: [Int] = []
        #expect(throws: Failure(input: 2)) {
            try OrderedWork.run(
                0..<1000,
                produce: { number in
                    counter.running.add(1, ordering: .relaxed)
                    defer { counter.running.subtract(1, ordering: .relaxed) }
                    usleep(number == 4 ? 20_000 : 0)
                    guard number < 2 else { throw Failure(input: number) }
                    return number
                }, consume: { results.append($0) })
        }
        let running = counter.running.load(ordering: .relaxed)
        #expect(results == [0, 1])
        #expect(running == 0)
    }
}
