import Foundation
import Testing

/// Runs an asynchronous test outside Swift's thread pool.
///
/// The pool has one thread per core, and a parallel run queues all tests on it at once. After each `await`, a test would
/// wait for minutes at the end of that queue, while the timeouts of its connections expire.
package struct OwnThreads: SuiteTrait, TestTrait, TestScoping {
    private final class Executor: TaskExecutor {
        func enqueue(_ job: consuming ExecutorJob) {
            let job = UnownedJob(job)
            Thread.detachNewThread { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
        }
    }

    private static let executor = Executor()

    package var isRecursive: Bool { true }

    package func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
    ) async throws {
        try await withTaskExecutorPreference(Self.executor) { try await function() }
    }
}

extension Trait where Self == OwnThreads {
    /// For suites that await sockets, timers or other programs.
    package static var ownThreads: Self { Self() }
}
