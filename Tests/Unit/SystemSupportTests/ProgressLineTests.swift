import Testing

@testable import SystemSupport

final class ProgressLineTests {
    private static let erasure = "\r\u{1B}[K"
    private var line = ProgressLine()
    private var work = ProgressLine.Work()

    init() { line.begin("history", whileIdle: false) }

    /// Lets an interval pass, and returns what is drawn.
    private func tick(reading bytes: UInt64 = 0, cpuTime: Duration = .zero, columns: Int = 80) -> String? {
        work.elapsed += ProgressLine.interval
        work.bytesRead += bytes
        work.cpuTime += cpuTime
        return line.tick(work, columns: columns).map { String($0.trimmingPrefix(Self.erasure)) }
    }

    @Test func `A command shows its bytes after a second, and erases them at its end`() {
        #expect(tick(reading: 1 << 20) == nil)
        #expect(tick(reading: 2 << 20) == "history: 1 s, 3 MiB read")
        #expect(line.end() == Self.erasure)
        #expect(tick(reading: 1 << 20) == nil)
        #expect(tick(reading: 1 << 20) == nil)
    }

    @Test func `A quick command leaves the terminal untouched`() {
        #expect(tick(reading: 1 << 20) == nil)
        #expect(line.end() == "")
    }

    @Test func `A command that only computes shows its time`() {
        _ = tick()
        #expect(tick(cpuTime: .milliseconds(100)) == "history: 1 s")
    }

    @Test func `A prompt is not overwritten while the command waits for the answer`() {
        _ = tick()
        _ = tick(reading: 1 << 20)
        #expect(line.giveWay(endsLine: true) == Self.erasure)
        // The first interval includes the work before the prompt.
        #expect(tick(reading: 1 << 20) == nil)
        #expect(tick(reading: 100, cpuTime: .microseconds(200)) == nil)
        #expect(tick(reading: 1 << 20) != nil)
    }

    @Test func `A step that waits for the network still shows its time`() {
        line.begin("copying the store", whileIdle: true)
        _ = tick()
        #expect(tick() == "copying the store: 1 s")
    }

    @Test func `An incomplete line of output is not overwritten`() {
        #expect(line.giveWay(endsLine: false) == "")
        #expect(tick(reading: 1 << 20) == nil)
        #expect(tick(reading: 1 << 20) == nil)
    }

    @Test func `The line never wraps`() {
        line.begin("checking /var/lib/ceph/mon/ceph-a", whileIdle: true)
        _ = tick()
        #expect(tick(columns: 16) == "mon/ceph-a: 1 s")
    }
}
