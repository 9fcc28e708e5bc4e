import CephEncoding
import Synchronization

/// Something of which each release of Ceph has its own form, made when it is first asked for.
public final class PerRelease<Value: Sendable>: Sendable {
    private let make: @Sendable (CephRelease) -> Value
    private let made = Mutex<[CephRelease: Value]>([:])

    public init(_ make: @escaping @Sendable (CephRelease) -> Value) { self.make = make }

    /// - Parameter level: one that is newer than all known releases has the newest one's form.
    public subscript(level: CephRelease) -> Value {
        let level = min(level, .newest)
        return made.withLock { made in
            if let value = made[level] { return value }
            let value = make(level)
            made[level] = value
            return value
        }
    }
}

extension Substring {
    /// Takes the marks of releases off a word of a table: `+reef:` stands before what exists since 18, `-reef:` before
    /// what 18 no longer has.
    /// - Returns: whether the rest of the word, or what a mark alone stands for, exists at the level.
    mutating func takeReleases(at level: CephRelease) -> Bool {
        var exists = true
        while let sign = first, sign == "+" || sign == "-" {
            let name = dropFirst().prefix { $0 != ":" }
            // Some choices begin with a dash too.
            guard let release = CephRelease(name: name) else { break }
            if (level >= release) != (sign == "+") { exists = false }
            self = self[name.endIndex...].dropFirst()
        }
        return exists
    }
}
