import Dispatch
import Synchronization

/// Divides work among the CPU cores, and delivers the results in their order.
package enum OrderedWork {
    /// The number of results that are being made or waiting, which bounds their memory.
    private static let window = 4

    private final class Slot<Output: Sendable>: Sendable {
        let result = Mutex<Result<Output, any Error>?>(nil)
        let done = DispatchGroup()
    }

    /// Calls `produce` for each input on other threads, and `consume` for each result on this thread. The first error in
    /// the order of the inputs ends the work. No call of `produce` outlives this function.
    package static func run<Input: Sendable, Output: Sendable>(
        _ inputs: some Sequence<Input>, produce: @escaping @Sendable (Input) throws -> Output,
        consume: (Output) throws -> Void
    ) throws {
        var waiting = inputs.makeIterator()
        var slots: [Slot<Output>] = []
        defer { for slot in slots { slot.done.wait() } }
        while true {
            while slots.count < window, let input = waiting.next() {
                let slot = Slot<Output>()
                slots.append(slot)
                DispatchQueue.global().async(group: slot.done) {
                    let result = Result { try produce(input) }
                    slot.result.withLock { $0 = result }
                }
            }
            guard !slots.isEmpty else { return }
            let oldest = slots.removeFirst()
            oldest.done.wait()
            if let result = oldest.result.withLock({ $0 }) { try consume(result.get()) }
        }
    }
}
