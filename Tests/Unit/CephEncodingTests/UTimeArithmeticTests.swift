import CephEncoding
import Testing

@Suite struct UTimeArithmeticTests {
    private let time = UTime(seconds: 10, nanoseconds: 750_000_000)

    @Test func `fractions carry into the seconds in both directions`() {
        #expect(time.adding(0.5) == UTime(seconds: 11, nanoseconds: 250_000_000))
        #expect(time.adding(-1.875) == UTime(seconds: 8, nanoseconds: 875_000_000))
        #expect(UTime.zero.seconds(since: time) == -10.75)
    }

    @Test func `a deadline is clamped to the range of the type`() {
        #expect(time.adding(.infinity) == UTime(seconds: .max, nanoseconds: 999_999_999))
        #expect(time.adding(-11) == .zero)
        #expect(time.adding(.nan) == .zero)
    }

    @Test func `a difference that Ceph prints wraps around`() {
        #expect(time.minus(UTime(seconds: 11)) == UTime(seconds: .max, nanoseconds: 750_000_000))
    }
}
