import CephCluster
import CephEncoding
import ClusterFounding
import Testing

/// The release and the ciphers of a recovered cluster's first monmap.
@Suite struct FirstMonMapTests {
    private func first(
        _ osdRelease: CephRelease?, osd: CryptoKey.Kind? = nil, admin: CryptoKey.Kind? = nil,
        mon: CryptoKey.Kind? = nil,
        given: MonMap = MonMap(),
        installed: [Int]? = nil
    ) -> MonMap {
        var keys = KeyRing()
        for (name, kind) in [
            (AuthEntityName(.osd, "0"), osd), (AuthEntityName(.client, "admin"), admin),
            (AuthEntityName(.mon), mon),
        ] {
            guard let kind else { continue }
            var key = CryptoKey()
            key.kind = kind
            keys.keys[name] = EntityAuth(key: key)
        }
        return FirstMonMap(
            given, facts: ClusterFacts(installed: installed, keys: keys, osdRelease: osdRelease)
        ).map
    }

    /// A map as `monmaptool --create` of 20.2.4 writes it.
    private var mapOfTool: MonMap {
        var map = MonMap()
        map.minMonRelease = .tentacle
        map.ciphers = .strict
        return map
    }

    @Test func `a map without a release is not taken for the oldest one`() {
        #expect(MonMap().release == nil)
        #expect(first(nil).release == .tentacle)
        #expect(first(nil).ciphers == .strict)
    }

    @Test(arguments: [CephRelease.nautilus, .pacific, .reef])
    func `a newer tool's defaults do not shut out the OSDs of an older cluster`(release: CephRelease) {
        let map = first(release, osd: .aes, admin: .aes, given: mapOfTool)
        #expect(map.minMonRelease == release)
        #expect(!map.hasCiphers)
    }

    @Test func `secure keys prove a release that has them, even before the OSDs require it`() {
        let map = first(.reef, osd: .aes256k, admin: .aes256k)
        #expect(map.release == .squid)
        #expect(map.ciphers == .strict)
    }

    @Test(arguments: [CephRelease.reef, .squid, .tentacle])
    func `a client's secure key may be another cluster's, and changes neither release nor ciphers`(
        release: CephRelease
    ) {
        let map = first(release, osd: .aes, admin: .aes256k)
        #expect(map.release == release)
        #expect(!map.hasCiphers)
    }

    @Test func `the administrator's secure key counts where the installed daemons have its cipher`() {
        #expect(
            first(.squid, osd: .aes, admin: .aes256k, installed: [19, 2, 6]).ciphers.preferred == .aes256k)
        #expect(!first(.squid, osd: .aes, admin: .aes256k, installed: [19, 2, 3]).hasCiphers)
    }

    @Test func `daemons that are too old for the cluster say nothing about its ciphers`() {
        #expect(first(.tentacle, osd: .aes, mon: .aes256k, installed: [16, 2, 15]).hasCiphers)
    }

    @Test func `an OSD's empty key does not bring the weak cipher back`() {
        #expect(first(.tentacle, osd: CryptoKey.Kind.none, admin: .aes256k).ciphers == .strict)
    }

    @Test func `a new mon. key does not overrule the keys of the OSDs`() {
        #expect(first(.reef, osd: .aes, mon: .aes256k).release == .reef)
    }

    @Test func `a cluster that has not yet replaced its OSDs' keys still prefers the secure cipher`() {
        let ciphers = first(.tentacle, osd: .aes, mon: .aes256k).ciphers
        #expect(ciphers.preferred == .aes256k)
        #expect(ciphers.allowed == [.aes, .aes256k])
    }

    @Test func `a weak key of a client is allowed, and weakens neither tickets nor new keys`() {
        let ciphers = first(.tentacle, osd: .aes256k, admin: .aes).ciphers
        #expect(ciphers.allowed == [.aes, .aes256k])
        #expect(ciphers.service == .aes256k)
        #expect(ciphers.preferred == .aes256k)
    }

    @Test func `a daemon with a weak key gets tickets that it can read`() {
        #expect(first(.tentacle, osd: .aes, mon: .aes256k).ciphers.service == .aes)
        #expect(!first(.tentacle, osd: .aes, admin: .aes).hasCiphers)
        #expect(!first(.tentacle, osd: .aes, given: mapOfTool, installed: [20, 2, 3]).hasCiphers)
    }

    @Test func `a map with features but without ciphers does not bring the weak cipher back`() {
        var old = MonMap()
        old.minMonRelease = .pacific
        old.persistentFeatures = .supported(by: .reef)
        let map = first(.tentacle, osd: .aes256k, admin: .aes256k, given: old)
        #expect(map.release == .tentacle)
        #expect(map.ciphers == .strict)
    }

    @Test func `the cluster's own map keeps its ciphers, whatever the keys are`() {
        var own = mapOfTool
        own.persistentFeatures = .supported(by: .tentacle)
        #expect(first(.reef, osd: .aes256k, admin: .aes, given: own) == own)
    }
}
