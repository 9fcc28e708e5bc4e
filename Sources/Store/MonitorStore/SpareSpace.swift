import SystemPackage
import SystemSupport

/// The free space that backups, archives and scratch copies may use. A monitor may be on the same file system, also in a container
/// that this process cannot see.
package struct SpareSpace {
    /// A monitor stops at 5 % (`mon_data_avail_crit`), and its store needs some space above that to grow and to compact.
    private static let percentToLeave: UInt64 = 10

    private let directory: String
    /// Negative if the file system is too full already.
    package var bytes: Int

    /// A file system that reports no size has no limit.
    package init(in directory: String) {
        self.directory = directory
        let space = DiskSpace(of: directory)
        bytes =
            space.map { Int(clamping: $0.free) - Int(clamping: $0.total / 100 * Self.percentToLeave) } ?? .max
    }

    /// - Parameter advice: the next step if there is not enough space.
    package func require(_ count: Int, advice: String = "free some space, or use another disk") throws {
        guard count > bytes else { return }
        throw StoreError(
            .inputOutput,
            "cannot write to \(directory): that would leave less than \(Self.percentToLeave)% of its file system free, "
                + "which a monitor on it needs; \(advice)", code: .noSpace)
    }
}
