import Dispatch
import Glibc

/// TERM and INT stop the daemon, HUP makes it reopen its logs.
final class Signals {
    private var sources: [any DispatchSourceSignal] = []

    init(end: @escaping @Sendable (_ name: String) -> Void, reopen: @escaping @Sendable () -> Void) {
        // A peer that closes its end must not kill this process.
        signal(SIGPIPE, SIG_IGN)
        let actions: [(Int32, @Sendable () -> Void)] = [
            (SIGTERM, { end("Terminated") }), (SIGINT, { end("Interrupt") }), (SIGHUP, reopen),
        ]
        for (number, action) in actions {
            signal(number, SIG_IGN)
            let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
            source.setEventHandler(handler: action)
            source.resume()
            sources.append(source)
        }
    }

    func stop() { for source in sources { source.cancel() } }
}
