import CephCluster
import CephPlacement
import ConsensusTypes
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

extension Monitor {
    /// Lets one tick pass while an osdmap proposal is in progress, and then commits the proposal.
    func tickDuringOSDMapProposal() throws {
        let environment = try #require(environment as? SteppedEnvironment)
        let osdMaps = services.osdMaps
        try environment.completeWrites()
        environment.holdsWrites = true
        turn {
            osdMaps.edit { draft, next in draft.setMaxOSD(next.maxOSD + 1) }
            osdMaps.proposeNow()
        }
        try #require(osdMaps.isProposing)
        try environment.advance(by: options.duration(.mon_tick_interval))
        try #require(osdMaps.isProposing)
        environment.holdsWrites = false
        try environment.completeWrites()
    }
}
