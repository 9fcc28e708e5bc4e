import CephCluster
import CephEncoding
import CephPlacement
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// `osd_pool_default_erasure_code_profile` may be JSON or `key=value` pairs.
@Suite struct DefaultProfileTests {
    private func profile(ofClusterWith text: String) throws -> [String: String]? {
        let options = MonitorOptions(["osd_pool_default_erasure_code_profile": text])
        let (monitor, _) = try StubMonitor.newCluster(options: options)
        let profile = monitor.services.osdMaps.committed.erasureCodeProfiles["default"]
        return profile.map { Dictionary(uniqueKeysWithValues: $0.map { ($0.key, $0.value) }) }
    }

    @Test(arguments: ["plugin=jerasure k=4\tm=2", #"{"plugin": "jerasure", "k": "4", "m": "2"}"#])
    func `the default profile is parsed in both formats`(text: String) throws {
        #expect(try profile(ofClusterWith: text) == ["plugin": "jerasure", "k": "4", "m": "2"])
    }

    @Test(arguments: ["1", "[]", #"{"k": 4}"#])
    func `an invalid default profile is rejected when it is used`(text: String) throws {
        #expect(try profile(ofClusterWith: text) == nil)
        let options = MonitorOptions(["osd_pool_default_erasure_code_profile": text])
        let (monitor, _) = try StubMonitor.newCluster(options: options)
        let answer = try monitor.ask("osd erasure-code-profile set", ["name": "p"])
        #expect(answer.code == -22)
        #expect(
            answer.status
                == "osd_pool_default_erasure_code_profile must be a JSON object of strings, or words key=value"
        )
    }
}
