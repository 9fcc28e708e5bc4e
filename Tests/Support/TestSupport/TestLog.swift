@preconcurrency import Glibc

/// Configures the test process's standard output.
enum TestLog {
    /// Makes the output line-buffered, so that the last line of a piped log shows which test hangs.
    static let writesLinesAtOnce: Void = { _ = setvbuf(stdout, nil, _IOLBF, 0) }()
}
