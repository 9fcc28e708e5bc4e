import MonitorStore
import TestSupport
import Testing

@testable import MonitorDaemon

@Suite struct DiskWatchTests {
    private let directory: TemporaryDirectory
    private let reserve: DiskReserve

    init() throws {
        directory = try TemporaryDirectory()
        reserve = DiskReserve(directory: directory.path)
    }

    /// The outcome of a check with this many MiB free on a 1000 MiB disk.
    private func check(_ mebibytes: UInt64, size: UInt64 = 10 << 20) -> String? {
        let watch = DiskWatch(directory: directory.path) { .init(total: 1000 << 20, free: mebibytes << 20) }
        return watch.check(size: size, warning: 30)
    }

    @Test func `space is reserved on a disk that fills up, and released again`() {
        #expect(check(310) == nil && !reserve.exists)
        #expect(check(290)?.contains(reserve.path) == true && reserve.exists)
        #expect(check(200) == nil && reserve.exists)
        #expect(check(310) != nil && !reserve.exists)
    }

    @Test func `no space is reserved if much or little is free, or if the reserve is disabled`() {
        // 29 % of a large disk.
        #expect(check(290, size: 1 << 20) == nil && !reserve.exists)
        #expect(check(35) == nil && !reserve.exists)
        #expect(check(100, size: 0) == nil && !reserve.exists)
    }

    @Test func `the reserve is released when the space is needed`() {
        #expect(reserve.make(4096))
        #expect(!reserve.release(ifLeft: 1) && reserve.exists)
        #expect(reserve.release(ifLeft: .max) && !reserve.exists)
    }
}
