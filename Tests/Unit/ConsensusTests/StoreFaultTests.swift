import CephMessages
import StoreModel
import SystemPackage
import Testing

@testable import Consensus

/// A peon meets a part of its store that it cannot read, and does not need.
@Suite struct StoreFaultTests {
    private let replica: ScriptedReplica
    private let readError = StoreError(.inputOutput, "bad sector", code: .ioError)

    init() throws {
        replica = try ScriptedReplica("b")
        replica.recover()
    }

    private func tick(seconds: Int) {
        for _ in 0..<seconds {
            replica.run(.seconds(1))
            replica.member.storeFault.tick()
            replica.run()
        }
    }

    private var failedAttempts: Int { replica.lines.count { $0.contains("another attempt") } }

    @Test func `a peer that repeats its copy causes one line in the cluster log, and has to wait`() {
        replica.reader.isBroken = true
        for _ in 0..<20 { replica.receive(MMonSync(op: .getCookieFull), from: 2) }
        #expect(replica.clusterLog.count { $0.contains("peer's copy") } == 1)
        #expect(replica.takeSent().count { $0 == "no_cookie to 2" } == 1)
        replica.run(.seconds(1))
        #expect(replica.takeSent().count { $0 == "no_cookie to 2" } == 19)
    }

    @Test func `a read error that passes ends the fault, and asks for no repair`() {
        replica.member.storeFault.note(readError)
        #expect(replica.member.storeFault.error != nil)
        tick(seconds: 1)
        #expect(replica.member.storeFault.error == nil)
        #expect(replica.member.repair.wanted == nil)
    }

    @Test
    func `a read error that lasts is tried at growing intervals, and then asks for a repair until it passes`()
    {
        replica.reader.error = readError
        replica.member.storeFault.note(readError)
        tick(seconds: 10)
        #expect(failedAttempts == 2)
        #expect(replica.member.repair.wanted == nil)
        tick(seconds: 600)
        #expect(failedAttempts == 7)
        #expect(replica.member.repair.wanted == .partlyUnreadable)
        replica.reader.error = nil
        replica.member.storeFault.tryAgainNow()
        replica.run()
        #expect(replica.member.storeFault.error == nil)
        #expect(replica.member.repair.wanted == nil)
    }

    @Test func `corruption is never taken back`() {
        replica.member.storeFault.note(StoreError(.corruption, "bad block"))
        replica.member.storeFault.note(readError)
        tick(seconds: 10)
        #expect(replica.member.storeFault.error?.description == "bad block")
        #expect(replica.member.repair.wanted == .partlyUnreadable)
    }

    @Test func `a read error that has passed is not reported while its compaction waits for space`() {
        let fault = replica.member.storeFault
        replica.compactionFault = readError
        replica.reader.error = readError
        tick(seconds: 60)
        #expect(replica.member.repair.wanted == .partlyUnreadable)
        replica.reader.error = nil
        replica.writeError = StoreError(.inputOutput, "full", code: .noSpace)
        tick(seconds: 60)
        #expect(fault.error == nil)
        #expect(fault.awaitsCompaction)
        #expect(replica.member.repair.wanted == nil)
        replica.compactionFault = nil
        tick(seconds: 1)
        replica.compactionFault = readError
        #expect(fault.error != nil)
    }
}
