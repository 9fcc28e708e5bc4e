// `tools/dev/mutation/run` copies this file into each module that it mutates.
import Glibc

private let chosen = getenv("MUTATION").map { Int(atoi($0)) }
private let record = getenv("MUTATION_RECORD").map {
    open($0, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0o666)
}
// A race only records a number twice.
nonisolated(unsafe) private let isRecorded = calloc(1 << 16, 1).assumingMemoryBound(to: Bool.self)

/// Whether this mutation is switched on. Records that a test has reached it.
@usableFromInline func isMutated(_ number: Int) -> Bool {
    let code = errno
    defer { errno = code }
    if let record, !isRecorded[number] {
        isRecorded[number] = true
        let line = "\(number)\n"
        _ = write(record, line, line.utf8.count)
    }
    return number == chosen
}

/// A test reaches a mutated condition only if the two versions differ.
@usableFromInline func mutated(_ number: Int, _ original: Bool, _ changed: Bool) -> Bool {
    original != changed && isMutated(number) ? changed : original
}
