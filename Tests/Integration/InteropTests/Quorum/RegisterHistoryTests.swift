import SeededRandom
import TestSupport
import Testing

/// Compares the fast linearizability check with an exhaustive search of all orders.
@Suite(.tier(.slow)) struct RegisterHistoryTests {
    @Test(arguments: [false, true])
    func `the check agrees with a search through all orders`(isReplaced: Bool) {
        var random = SeededRandom(seed: isReplaced ? 1 : 2)
        var counts = [true: 0, false: 0]
        for _ in 0..<4000 {
            let operations = Self.history(isReplaced, &random)
            let violations = RegisterHistory(operations).violations
            let isPossible = Self.isPossible(operations)
            #expect(violations.isEmpty == isPossible, "\(operations): \(violations)")
            counts[isPossible, default: 0] += 1
        }
        #expect(counts.values.allSatisfy { $0 > 500 }, "\(counts)")
    }

    @Test func `reading the value of a refused write is a violation`() {
        let history = RegisterHistory([
            .init(.write, "k", "a", 0...1), .init(.replace("a"), "k", "b", 2...3, .refused),
            .init(.read, "k", "b", 4...5),
        ])
        #expect(history.violations.count == 1)
        #expect(history.violations.first?.contains("refused") == true)
    }

    private static func history(
        _ isReplaced: Bool, _ random: inout SeededRandom
    ) -> [RegisterHistory.Operation] {
        var operations = [RegisterHistory.Operation(.write, "k", "0", -2 ... -1)]
        var times = Array(0..<100).shuffled(using: &random).map(Double.init)
        for number in 1...Int.random(in: 2...6, using: &random) {
            let (one, other) = (times.removeLast(), times.removeLast())
            let span = min(one, other)...max(one, other)
            let known = operations.filter { $0.action != .read }.map(\.value)
            let old = known.randomElement(using: &random) ?? "0"
            if Bool.random(using: &random) {
                operations.append(.init(.read, "k", old, span))
            } else {
                let isUnknown = Int.random(in: 0..<3, using: &random) == 0
                operations.append(
                    .init(
                        isReplaced ? .replace(old) : .write, "k", "\(number)", span,
                        isUnknown ? .unknown : .done))
            }
        }
        return operations
    }

    private static func isPossible(_ operations: [RegisterHistory.Operation]) -> Bool {
        func deadline(_ index: Int) -> Double {
            operations[index].outcome == .done ? operations[index].ended : .infinity
        }
        func search(_ left: Set<Int>, _ value: String) -> Bool {
            if left.allSatisfy({ operations[$0].outcome == .unknown }) { return true }
            let limit = left.map(deadline).min() ?? .infinity
            return left.contains { index in
                let operation = operations[index]
                guard operation.began <= limit else { return false }
                let rest = left.subtracting([index])
                return switch operation.action {
                case .read: operation.value == value && search(rest, value)
                case .write: search(rest, operation.value)
                case .replace(let old): old == value && search(rest, operation.value)
                }
            }
        }
        return search(Set(operations.indices), "")
    }
}
