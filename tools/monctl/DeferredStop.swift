import ClusterClient
import Glibc
import Synchronization

/// The first stop signal that arrived while stopping was deferred; 0 for none.
private let pendingSignal = Atomic<Int32>(0)

/// Defers SIGTERM, SIGINT and SIGHUP, so that a monitor's full copy can be released first. A second signal stops the process
/// at once.
struct DeferredStop: StopDeferral {
    private let signals: [Int32]

    init() {
        // This also initializes the global, which a signal handler must not do.
        pendingSignal.store(0, ordering: .relaxed)
        signals = [SIGTERM, SIGINT, SIGHUP].filter { number in
            let handler = signal(number) { number in
                if pendingSignal.exchange(number, ordering: .relaxed) != 0 { _exit(128 + number) }
            }
            guard handler != nil else { return true }
            // The signal was ignored, as under nohup, or has a handler of its own.
            signal(number, handler)
            return false
        }
    }

    var isRequested: Bool { pendingSignal.load(ordering: .relaxed) != 0 }

    /// Restores the signals, and delivers a deferred one.
    func end() {
        for number in signals { signal(number, SIG_DFL) }
        let pending = pendingSignal.load(ordering: .relaxed)
        if pending != 0 { kill(getpid(), pending) }
    }
}
