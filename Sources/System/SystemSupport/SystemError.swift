import Glibc
import SystemPackage

extension Errno {
    /// The calling thread's `errno`. Read it directly after the failed call. Its `description` is the text of
    /// `strerror`.
    package static var last: Errno { Errno(rawValue: errno) }
}

/// A failed system call, described as `cannot open /etc/ceph/ceph.conf: Permission denied`.
package struct SystemError: Error, CustomStringConvertible, Equatable, Sendable {
    /// The verb of the message, such as `open`.
    package let action: String
    package let path: String
    package let code: Errno

    package init(_ action: String, _ path: String, _ code: Errno) {
        (self.action, self.path, self.code) = (action, path, code)
    }

    package var description: String { "cannot \(action) \(path): \(code)" }
}

/// Runs a system call that returns -1 on failure, and repeats it if a signal interrupts it.
@discardableResult
func retrying<Value: SignedInteger>(
    _ action: String, _ path: String, _ call: () -> Value
) throws(SystemError) -> Value {
    while true {
        let result = call()
        guard result == -1 else { return result }
        let code = Errno.last
        guard code == .interrupted else { throw SystemError(action, path, code) }
    }
}

/// Runs a system call that returns -1 on failure exactly once.
func check(_ action: String, _ path: String, _ call: () -> Int32) throws(SystemError) {
    guard call() == -1 else { return }
    let code = Errno.last
    throw SystemError(action, path, code)
}
