import CephCluster
import CephEncoding
import Testing

struct OptionDescriptionTests {
    @Test(arguments: [CephRelease.pacific, .quincy, .reef, .squid, .tentacle, .umbrella])
    func `every basic or advanced option has a description`(release: CephRelease) {
        let options = ConfigOptionTable.at(release).sorted.filter { $0.level != .dev }
        #expect(options.count > 1000)
        #expect(options.filter(\.summary.isEmpty).map(\.name) == [])
    }
}
