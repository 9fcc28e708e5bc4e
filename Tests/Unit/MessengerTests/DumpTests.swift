import CephAuth
import CephCommon
import CephEncoding
import TestSupport
import Testing

@testable import Messenger

@Suite(.ownThreads) struct DumpTests {
    @Test(arguments: [(ConnectionMode.secure, "AES-128-GCM"), (.crc, "PLAIN")])
    func `the dump of a connection says how it is encrypted`(_ mode: ConnectionMode, _ name: String)
        async throws
    {
        let network = TestNetwork(modes: [mode])
        let served = Recorder()
        let monitor = try await network.monitor(0, served)
        let client = network.client(Recorder())
        client.connect(to: monitor.ownAddresses, type: .mon).send(ping(1))
        try await served.wait { $0.ready == 1 }
        var formatter = CephFormatter(.json)
        formatter.object("messenger") { monitor.dump(to: &$0, parts: ["all"], withTCP: false) }
        #expect(formatter.text.contains(#""crypto":{"rx":"\#(name)","tx":"\#(name)"}"#))
        #expect(formatter.text.contains(#""compression":{"rx":"UNCOMPRESSED","tx":"UNCOMPRESSED"}"#))
        var ofClient = CephFormatter(.json)
        ofClient.object("messenger") { client.dump(to: &$0, parts: ["all"], withTCP: false) }
        #expect(ofClient.text.contains(#""connections_count":1"#))
        #expect(ofClient.text.contains(#""anon_conns":[]"#))
        await client.shutdown()
        await monitor.shutdown()
    }
}
