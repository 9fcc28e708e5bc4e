@preconcurrency import Glibc

/// The log of the tests, which are this process's output.
enum TestLog {
    /// Tests that run programs can hang. The last line of a log that goes into a pipe tells then which one.
    static let writesLinesAtOnce: Void = { _ = setvbuf(stdout, nil, _IOLBF, 0) }()
}
