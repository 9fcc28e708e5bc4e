/// The exit status of a tool that has failed. Those from 64 on are from sysexits.h.
package struct ExitStatus: RawRepresentable, Hashable, Sendable {
    package let rawValue: Int32

    package init(rawValue: Int32) { self.rawValue = rawValue }

    /// The step is unsafe, or the requested item does not exist.
    package static let refused = ExitStatus(rawValue: 1)
    /// The operator must pass other arguments.
    package static let usage = ExitStatus(rawValue: 64)
    /// An input cannot be decoded, or contradicts itself.
    package static let corrupt = ExitStatus(rawValue: 65)
    /// There is no store, or nothing to recover from.
    package static let noInput = ExitStatus(rawValue: 66)
    /// A store is not supported, or a host, a daemon or one of Ceph's programs has failed.
    package static let unavailable = ExitStatus(rawValue: 69)
    package static let inputOutput = ExitStatus(rawValue: 74)
    /// A monitor, an OSD or another tool is using the store.
    package static let inUse = ExitStatus(rawValue: 75)
    /// A stop signal has arrived.
    package static let interrupted = ExitStatus(rawValue: 130)
}
