import NIOCore
import Testing

@testable import MonitorDaemon

@Suite struct GlobalIDStockTests {
    private let stock = GlobalIDStock()

    private func time(_ milliseconds: Int64) -> NIODeadline {
        .uptimeNanoseconds(0) + .milliseconds(milliseconds)
    }

    @Test func `infrequent clients waste no ids`() {
        for second in 0..<3 as Range<Int64> {
            stock.refill(at: time(second * 1000)) { _ in [7] }
            #expect(stock.take(at: time(second * 1000)) == nil)
        }
    }

    @Test func `a burst of clients gets unique ids, and the remainder is not replaced`() {
        stock.refill(at: time(0)) { _ in [1] }
        stock.refill(at: time(5)) { _ in [7, 8] }
        #expect(stock.take(at: time(6)) == 7)
        stock.refill(at: time(7)) { _ in [9] }
        #expect([stock.take(at: time(8)), stock.take(at: time(9))] == [8, nil])
        stock.refill(at: time(10)) { _ in [10] }
        #expect(stock.take(at: time(11)) == 10)
    }

    @Test func `outdated ids are not assigned`() {
        for _ in 0..<2 { stock.refill(at: time(0)) { _ in [7, 8] } }
        #expect(stock.take(at: time(99)) == 7)
        #expect(stock.take(at: time(100)) == nil)
    }
}
