import CephCommon
import Dispatch
import SystemSupport

/// Shows on a terminal, twice a second, how much this process has read and written. The engines report no progress of their own.
final class ProgressTicker: @unchecked Sendable {
    private let timer: DispatchSourceTimer?

    /// - Parameter size: the size of the store.
    init(command: String, size: UInt64) {
        guard Terminal.showsProgress else {
            timer = nil
            return
        }
        let timer = DispatchSource.makeTimerSource(queue: .global())
        let began = ContinuousClock.now
        timer.schedule(deadline: .now() + 0.5, repeating: 0.5)
        timer.setEventHandler {
            let seconds = Int((ContinuousClock.now - began) / .seconds(1))
            // The first two lines count the bytes of all reads and of all writes.
            let counts = (FileSystem.text(of: "/proc/self/io") ?? "").split(separator: "\n").prefix(2)
                .compactMap { $0.split(separator: " ").last.flatMap { UInt64($0) } }.map {
                    CephUnits.bytes($0)
                }
            let work = counts.count == 2 ? ", \(counts[0]) read, \(counts[1]) written" : ""
            Terminal.progress("\(command) of \(CephUnits.bytes(size)): \(seconds) s\(work)")
        }
        timer.resume()
        self.timer = timer
    }

    func stop() {
        timer?.cancel()
        Terminal.endProgress()
    }
}
