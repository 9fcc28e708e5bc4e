import Foundation

/// How long to wait for something, on a host that may be short of processors: then those that this process waits for get
/// their turns late, and time counts less.
public struct Patience {
    private var left: Double
    private var last = Date()
    private var waited = Self.secondsWaited()

    /// - Parameter limit: seconds on a host with processors to spare. On the busiest one it is four times as long.
    public init(_ limit: Double) { left = limit }

    /// Ask in each round. A round counts for half a second at most, since this process may get its own turns late too.
    public mutating func isOver() -> Bool {
        let (now, waitedNow) = (Date(), Self.secondsWaited())
        let passed = now.timeIntervalSince(last)
        if passed > 0 {
            let busy = min(max((waitedNow - waited) / passed, 0), 0.75)
            left -= min(passed, 0.5) * (1 - busy)
        }
        (last, waited) = (now, waitedNow)
        return left <= 0
    }

    /// For how long something on this host has waited for a processor; 0 where the kernel does not tell.
    private static func secondsWaited() -> Double {
        let text = try? String(contentsOfFile: "/proc/pressure/cpu", encoding: .utf8)
        let total = text?.split(whereSeparator: \.isWhitespace).first { $0.hasPrefix("total=") }
        return (total.flatMap { Double($0.dropFirst(6)) } ?? 0) / 1e6
    }
}
