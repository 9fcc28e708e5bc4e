import ByteText
import Glibc
import SystemPackage

/// The settings with which to start a program (`posix_spawn`).
package struct Spawn: Sendable {
    /// A change to the child's file descriptors.
    package enum Redirection: Sendable {
        /// Opens an existing file for reading.
        case read(Int32, from: String)
        /// Opens an existing file for writing.
        case write(Int32, to: String)
        /// Makes the first descriptor a copy of the second.
        case duplicate(Int32, of: Int32)
        case close(Int32)
    }

    /// `POSIX_SPAWN_SETSID`, a macro that Swift cannot import.
    private static let setSessionFlag: Int16 = 0x80

    private let arguments: [String]
    /// The child's environment; nil to inherit this process's.
    package var environment: [String: String]?
    /// The redirections, which are applied in order.
    package var redirections: [Redirection] = []
    /// Whether the child leads a new session, without a controlling terminal.
    package var startsSession = false
    /// Whether a program name without a slash is looked up in `PATH`.
    package var searchesPath = false

    /// - Parameter arguments: the program, followed by its arguments.
    package init(_ arguments: [String]) { self.arguments = arguments }

    /// Starts the program.
    /// - Returns: the child's process id.
    package func start() throws(SystemError) -> Int32 {
        Terminal.clearProgress()
        let program = arguments.first ?? ""
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        if startsSession { posix_spawnattr_setflags(&attributes, Self.setSessionFlag) }
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        for redirection in redirections { Self.add(redirection, to: &actions) }

        let argv = CStringArray(arguments)
        let envp = environment.map { CStringArray($0.map { "\($0.key)=\($0.value)" }) }
        defer { withExtendedLifetime((argv, envp)) {} }
        var process = pid_t()
        let variables = envp?.pointers ?? environ
        let code =
            searchesPath
            ? posix_spawnp(&process, program.cephCString, &actions, &attributes, argv.pointers, variables)
            : posix_spawn(&process, program.cephCString, &actions, &attributes, argv.pointers, variables)
        guard code == 0 else { throw SystemError("start", program, Errno(rawValue: code)) }
        return process
    }

    /// Waits for a child to exit.
    /// - Returns: the exit status as a shell reports it: 128 plus the signal's number if the child was killed.
    package static func wait(for process: Int32) throws(SystemError) -> Int32 {
        var status: Int32 = 0
        try retrying("wait for", "process \(process)") { waitpid(process, &status, 0) }
        let signal = status & 0x7f
        return signal == 0 ? status >> 8 & 0xff : 128 + signal
    }

    private static func add(_ redirection: Redirection, to actions: inout posix_spawn_file_actions_t) {
        switch redirection {
        case .read(let number, let path):
            posix_spawn_file_actions_addopen(&actions, number, path.cephCString, O_RDONLY, 0)
        case .write(let number, let path):
            posix_spawn_file_actions_addopen(&actions, number, path.cephCString, O_WRONLY, 0)
        case .duplicate(let number, let source): posix_spawn_file_actions_adddup2(&actions, source, number)
        case .close(let number): posix_spawn_file_actions_addclose(&actions, number)
        }
    }
}

/// A null-terminated array of C strings, such as `argv`.
private final class CStringArray {
    let pointers: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>
    private let count: Int

    init(_ strings: [String]) {
        count = strings.count
        pointers = .allocate(capacity: count + 1)
        pointers.initialize(repeating: nil, count: count + 1)
        for (index, string) in strings.enumerated() { pointers[index] = strdup(string.cephCString) }
    }

    deinit {
        for index in 0..<count { free(pointers[index]) }
        pointers.deallocate()
    }
}
