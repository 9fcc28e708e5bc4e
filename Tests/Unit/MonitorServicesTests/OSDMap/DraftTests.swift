import CephCommands
import TestClusters
import Testing

@testable import MonitorServices

struct DraftTests {
    @Test func `a handler that waits for a commit cannot leave a bad change behind`() throws {
        let (monitor, _) = try StubMonitor.newCluster()
        let service = monitor.services.osdMaps
        let error = #expect(throws: CommandError.self) {
            try service.drafts.run {
                service.drafts.draft.setWeight(of: 7, to: 1)
                throw Retry.whenCommitted
            }
        }
        #expect(error?.status.contains("osd.7 is beyond max_osd") == true)
        #expect(service.pending.isEmpty)
    }
}
