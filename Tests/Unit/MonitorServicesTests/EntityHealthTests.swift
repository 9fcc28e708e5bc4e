import CephCluster
import CephCommon
import CephEncoding
import Testing

@testable import MonitorServices

@Suite struct EntityHealthTests {
    private func auth(_ cap: String) -> EntityAuth { EntityAuth(key: CryptoKey(), capTexts: [("mon", cap)]) }

    @Test func `a change parses only its own capabilities, and those that were invalid`() {
        var secrets = CephMap((100..<200).map { (AuthEntityName(.client, "\($0)"), auth("allow r")) })
        var health = EntityHealth()
        health.update(to: secrets)
        #expect(health.validations == 100)

        secrets[AuthEntityName(.client, "150")] = auth("nonsense")
        health.update(to: secrets)
        #expect(health.validations == 101)
        let raised = health.badCaps
        #expect(raised != HealthCheckMap())

        secrets[AuthEntityName(.client, "120")] = nil
        secrets[AuthEntityName(.osd, "0")] = auth("allow rw")
        health.update(to: secrets)
        #expect(health.validations == 103)
        #expect(health.badCaps == raised)

        secrets[AuthEntityName(.client, "150")] = nil
        health.update(to: secrets)
        #expect(health.badCaps == HealthCheckMap())
    }
}
