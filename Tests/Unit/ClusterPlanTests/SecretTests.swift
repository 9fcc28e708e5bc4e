import ByteText
import CephCommon
import Foundation
import SeededRandom
import TestSupport
import Testing

@testable import ClusterPlan

@Suite struct SecretTests {
    private static let formats: [PlanFormat] = [.text, .html, .structured(.json), .structured(.xml)]

    @Test(arguments: [
        "ceph config-key set backup/passphrase SESAME", "ceph --cluster ceph config-key put k SESAME",
        "ceph config-key set --val=SESAME k", "ceph config-key set --val SESAME k",
        "ceph config-key set k my SESAME",
        "ceph --id admin config set client.rgw rgw_keystone_admin_password SESAME",
        "ceph -c /etc/ceph/x.conf config set client.rgw rgw_keystone_admin_password SESAME --force",
        "ceph config set rgw_keystone_admin_password SESAME",
        "ceph config set client.rgw SESAME rgw_keystone_admin_password",
        "ceph config set client.rgw rgw_keystone_admin_password=SESAME x",
        "ceph config set client.rgw unknown SESAME",
        "ceph config set client.rgw 'rgw crypt default encryption key' SESAME",
        "ceph config set client.rgw rgw-ldap-secret SESAME", "ceph 'config-key set k SESAME'",
        "ceph config set mgr mgr/telemetry/proxy http://user:SESAME@proxy.invalid --force",
        "ceph config set client.rgw rgw_keystone_url 'https://user:a/SESAME@x@keystone.invalid/v3'",
        "ceph tell client.rgw config set rgw_keystone_admin_password SESAME",
        "ceph daemon osd.1 config set key SESAME", "ceph injectargs --rgw-keystone-admin-password=SESAME",
        "ceph cephadm registry-login registry.invalid user SESAME",
        "ceph dashboard set-grafana-api-password SESAME",
        "ceph fs snapshot mirror peer_bootstrap import cephfs SESAME", "ceph --key SESAME osd out 1",
        "ceph confg set client.rgw rgw_keystone_admin_password SESAME", "PASSWORD=SESAME ceph osd out 1",
        "echo SESAME | ceph config-key set k -i -", "radosgw-admin user create --secret SESAME",
    ])
    func `no report shows the secret of a line, whether or not the line runs`(line: String) throws {
        let cluster = try ModelCluster()
        for report in [try cluster.plan(line), try cluster.plan("osd pool set none size 2", line)] {
            for format in Self.formats { #expect(!report.rendered(as: format).contains("SESAME")) }
        }
    }

    @Test(arguments: [
        "ceph --id admin osd out 1", "ceph --cluster ceph -c /etc/ceph/ceph.conf osd out 1",
        "ceph osd out 1 -n client.admin --keyring=/k",
        "ceph --name client.admin -m 10.0.0.1 osd out 1 --id admin",
    ])
    func `the options with which ceph connects are ignored`(line: String) throws {
        let report = try ModelCluster().plan(line)
        #expect(report.verdicts == [.accepted] && report.steps.map(\.command) == ["osd out 1"])
    }

    @Test func `a line that is not understood shows its leading words`() throws {
        let report = try ModelCluster().plan("ceph tell osd.1 compact", "ceph osd pool set copies size 2 3")
        #expect(report.steps.map(\.command) == ["tell …", "osd pool set …"])
    }

    @Test func `a report is valid whatever bytes a name has`() throws {
        var random = SeededRandom(seed: 6)
        for _ in 0..<10 {
            let name = String(cephBytes: AwkwardBytes.random(using: &random))
            let request = PlanRequest(commands: [PlannedCommand(["config-key", "set", "k\(name)", "v"])])
            let report = try Planner.plan(request, on: ModelCluster().source())
            #expect(AwkwardBytes.isSafeToShow(report.rendered(as: .text).cephBytes))
            #expect(AwkwardBytes.isSafeToShow(report.rendered(as: .html).cephBytes))
            _ = try JSONSerialization.jsonObject(
                with: Data(report.rendered(as: .structured(.json)).cephBytes))
        }
    }
}
