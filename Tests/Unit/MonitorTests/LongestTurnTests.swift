import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct LongestTurnTests {
    @Test func `the longest turn is known for one to two minutes`() {
        var turns = LongestTurn()
        turns.note(from: .seconds(10), to: .seconds(12))
        turns.note(from: .seconds(20), to: .seconds(21))
        #expect(turns.value(at: .seconds(59)) == .seconds(2))
        turns.note(from: .seconds(70), to: .seconds(71))
        #expect(turns.value(at: .seconds(129)) == .seconds(2))
        #expect(turns.value(at: .seconds(131)) == .seconds(1))
        #expect(turns.value(at: .seconds(500)) == .zero)
    }
}
