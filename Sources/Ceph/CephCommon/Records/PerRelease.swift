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
    /// release 18, `+reef.8:` one that exists since 18.2.8, and `-reef:` one that was removed by release 18. Several marks are
    /// in ascending order, and the last one that a version has reached decides.
    /// - Returns: whether the marked entry exists in the given version.
    package mutating func takeReleases(at release: CephRelease, point: Int = .max) -> Bool {
        var exists: Bool?
        while let sign = first, sign == "+" || sign == "-" {
            let mark = dropFirst().prefix { $0 != ":" && $0 != " " }
            let name = mark.prefix { $0 != "." }
            // A leading dash may also be part of a choice.
            guard let boundary = CephRelease(name: name) else { break }
            let isReached = (release, point) >= (boundary, Int(mark[name.endIndex...].dropFirst()) ?? 0)
            exists = isReached ? sign == "+" : exists ?? (sign == "-")
            self = self[mark.endIndex...].dropFirst()
        }
        return exists ?? true
    }
}
