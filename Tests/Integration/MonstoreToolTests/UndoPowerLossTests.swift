import Foundation
import TestSupport
import Testing

@Suite(.enabled(if: LoopDisk.isPossible, "loop devices need root"))
struct UndoPowerLossTests {
    @Test func `A change can be undone after a power loss`() throws {
        let directory = try TemporaryDirectory()
        let store = try SmallStore.copy(in: directory)
        let disk = try LoopDisk(replacing: store)
        let before = try Tool.run(store, "list-crc").text
        try #require(try Tool.run(store, "rm-prefix", "auth").status == 0)
        try disk.cutPower()
        try disk.restorePower()
        #expect(try Tool.run(store, "list-crc").text != before)
        #expect(!FileManager.default.fileExists(atPath: "\(store)/undo-1.trace.part"))
        let undo = try Tool.run(store, "replay-trace", "\(store)/undo-1.trace", "--no-undo")
        #expect(undo.status == 0, "\(undo.errorText)")
        #expect(try Tool.run(store, "list-crc").text == before)
        withExtendedLifetime((disk, directory)) {}
    }
}
