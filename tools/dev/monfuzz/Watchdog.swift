import Foundation
import Synchronization

/// Prints the name of the current input if it hangs or crashes the program, and exits.
final class Watchdog: Sendable {
    private let current = Mutex<(name: String, began: ContinuousClock.Instant)>(("", .now))
    private let limit: Duration

    init(limit: Duration) {
        self.limit = limit
        CrashMessage.install()
        Thread.detachNewThread { [self] in
            while true {
                Thread.sleep(forTimeInterval: 0.5)
                let (name, began) = current.withLock { $0 }
                guard !name.isEmpty, ContinuousClock.now - began > limit else { continue }
                FileHandle.standardError.write(Data("hang: \(name)\n".utf8))
                exit(3)
            }
        }
    }

    /// Records the name of the current input.
    func begin(_ name: String) {
        CrashMessage.set(name)
        current.withLock { $0 = (name, .now) }
    }
    func end() {
        CrashMessage.set("nothing")
        current.withLock { $0 = ("", .now) }
    }
}

/// The message that the signal handler prints when the program traps. It is formatted in advance, because the
/// handler must not allocate.
private enum CrashMessage {
    private static let capacity = 512
    nonisolated(unsafe) private static let text = UnsafeMutableRawPointer.allocate(
        byteCount: capacity, alignment: 1)
    nonisolated(unsafe) private static var count = 0

    static func set(_ name: String) {
        var name = "crashed on: \(name)\n"
        name.withUTF8 { bytes in
            count = min(bytes.count, capacity)
            text.copyMemory(
                from: UnsafeRawPointer(bytes.baseAddress ?? UnsafePointer(bitPattern: 1)!), byteCount: count)
        }
    }

    /// Installs the handler, on an alternate stack because the crash may be a stack overflow.
    static func install() {
        set("nothing")
        let size = 1 << 16
        var stack = stack_t()
        stack.ss_sp = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 16)
        stack.ss_size = size
        sigaltstack(&stack, nil)
        for number in [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGABRT, SIGFPE] {
            var action = sigaction()
            action.__sigaction_handler.sa_handler = { number in
                _ = write(STDERR_FILENO, CrashMessage.text, CrashMessage.count)
                signal(number, SIG_DFL)
                raise(number)
            }
            action.sa_flags = SA_ONSTACK
            sigaction(number, &action, nil)
        }
    }
}

/// Resource limits for a fuzzing run.
enum Limits {
    /// Limits the address space to its current size plus `extra` bytes, so that an allocation with an
    /// unchecked length crashes the program.
    static func boundMemory(extra: Int) {
        let pages =
            (try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8))?
            .split(separator: " ").first.flatMap { Int($0) } ?? 0
        let bytes = rlim_t(pages * 4096 + extra)
        var limit = rlimit(rlim_cur: bytes, rlim_max: bytes)
        setrlimit(__rlimit_resource_t(RLIMIT_AS.rawValue), &limit)
    }
}
