import Glibc
import SystemPackage
import SystemSupport

/// Runs the daemon in the background unless `-f` or `-d` is given. A process with threads cannot fork, so it
/// starts itself again with `-f`, in a session of its own, and waits until that process listens.
enum Background {
    private static let variable = "SWIFT_CEPH_MON_READY_FD"

    /// Whether this process was started by ``start(_:)``.
    static var isChild: Bool { Invocation.environment[variable] != nil }

    /// - Returns: the exit status for the foreground process.
    static func start(_ arguments: [String]) throws -> Int32 {
        var ends: [Int32] = [0, 0]
        guard pipe(&ends) == 0 else { throw UsageError("cannot create a pipe: \(Errno.last)") }
        defer { close(ends[0]) }
        closeOnStart(exceptFor: ends[1])
        let program = "/proc/self/exe"
        let own =
            FileSystem.resolved(program) ?? Invocation.arguments[0]
        var child = Spawn([own, "-f"] + arguments)
        child.environment = Invocation.environment.merging([variable: "\(ends[1])"]) { $1 }
        child.redirections = [.read(0, from: "/dev/null"), .write(1, to: "/dev/null"), .close(ends[0])]
        child.startsSession = true
        let process: Int32
        do {
            defer { close(ends[1]) }
            process = try child.start()
        } catch {
            throw UsageError(error.description)
        }
        var byte: UInt8 = 0
        // The child writes one byte once it listens. If it exits before that, it has printed the reason, and
        // the pipe closes.
        return read(ends[0], &byte, 1) == 1 ? 0 : max((try? Spawn.wait(for: process)) ?? 1, 1)
    }

    /// Keeps the child from inheriting this process's descriptors. The caller may be waiting for end of file
    /// on a pipe, which would not come while the monitor runs.
    private static func closeOnStart(exceptFor kept: Int32) {
        let names = (try? FileSystem.names(in: "/proc/self/fd")) ?? []
        for descriptor in names.compactMap({ Int32($0) }) where descriptor > 2 && descriptor != kept {
            _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
        }
    }

    /// Notifies the foreground process that the monitor is listening.
    static func notifyReady() {
        guard let text = Invocation.environment[variable], let descriptor = Int32(text) else {
            return
        }
        var byte: UInt8 = 1
        _ = write(descriptor, &byte, 1)
        close(descriptor)
        unsetenv(variable)
        // Standard error belongs to a terminal that may go away.
        let null = open("/dev/null", O_WRONLY)
        if null >= 0 {
            dup2(null, 2)
            close(null)
        }
    }
}
