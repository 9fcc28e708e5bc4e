import CephEncoding
import Synchronization

/// A value that differs between Ceph releases. Each release's value is created on first use.
public final class PerRelease<Value: Sendable>: Sendable {
    private let make: @Sendable (CephRelease) -> Value
    private let made = Mutex<[CephRelease: Value]>([:])

    public init(_ make: @escaping @Sendable (CephRelease) -> Value) { self.make = make }

    /// - Parameter release: the release. An unknown newer release gets the value of the newest known one.
    public subscript(release: CephRelease) -> Value {
        let release = min(release, .newest)
        return made.withLock { made in
            if let value = made[release] { return value }
            let value = make(release)
            made[release] = value
            return value
        }
    }
}

extension Substring {
    /// Removes the release marks from the start of a table entry. `+reef:` marks an entry that exists since
    /// release 18, and `-reef:` one that was removed by then.
    /// - Returns: whether the marked entry exists in the given release.
    package mutating func takeReleases(at release: CephRelease) -> Bool {
        var exists = true
        while let sign = first, sign == "+" || sign == "-" {
            let name = dropFirst().prefix { $0 != ":" }
            // A leading dash may also be part of a choice.
            guard let boundary = CephRelease(name: name) else { break }
            if (release >= boundary) != (sign == "+") { exists = false }
            self = self[name.endIndex...].dropFirst()
        }
        return exists
    }
}
