import CephEncoding
import NIOConcurrencyHelpers
import TestSupport
import Testing

@testable import Messenger

@Suite(.ownThreads) struct RequiredFeatureTests {
    @Test(arguments: [false, true])
    func `clients that lack required features are admitted only when the requirement is lifted`(isV1: Bool)
        async throws
    {
        let network = TestNetwork()
        let atMonitor = Recorder()
        let monitor = try await network.monitor(0, atMonitor)
        monitor.require([.client: .crushMSR])
        let lines = NIOLockedValueBox<[String]>([])
        let atClient = Recorder()
        let client = network.client(atClient) { configuration in
            configuration.policies.standard.supported.subtract(CephFeatures(rawValue: 1 << 38))
            configuration.log = { _, line in lines.withLockedValue { $0.append(line) } }
        }
        let connection = client.connect(to: TestAddress.only(isV1, of: monitor.ownAddresses), type: .mon)
        connection.send(ping(1))
        let refusal = "the peer requires features that this side lacks: 4000000000"
        try await eventually("the refusal is logged") {
            lines.withLockedValue { $0.contains { $0.contains(refusal) } }
        }
        #expect(atMonitor.state.withLockedValue { $0.ready } == 0)
        monitor.require([:])
        try await atMonitor.wait { $0.tids == [1] }
        await client.shutdown()
        await monitor.shutdown()
    }
}
