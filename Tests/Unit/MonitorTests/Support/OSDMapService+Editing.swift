import CephPlacement

@testable import MonitorServices

extension OSDMapService {
    /// Adds a change to the pending ones without any check, as a bug could.
    func edit(_ change: (inout OSDMapDraft, _ next: OSDMap) -> Void) {
        drafts.add { change(&$0, pending.next) }
    }
}
