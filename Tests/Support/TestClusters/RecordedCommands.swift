import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import ConsensusTypes
import Foundation
import MonitorServices
import MonitorStore
import NIOCore
import TestSupport
import Testing

/// The replies of ceph-mon 16.2.15 to a sequence of commands on a new cluster, from
/// `Tests/Fixtures/commands`. Its monmap and keyring are those of ``newMonitor()``.
package struct RecordedCommands<Host: SteppedMonitor> {
    package struct Answer: Decodable {
        /// The command as it was sent.
        package var command: String
        package var input: String
        package var code: Int32
        package var output: String
        package var status: String
    }

    package let answers: [Answer]

    package init(_ answers: [Answer]) { self.answers = answers }

    package init(_ name: String) throws {
        let tests = Repository.tests
        let data = try Data(contentsOf: tests.appendingPathComponent("Fixtures/commands/\(name).json"))
        answers = try JSONDecoder().decode([Answer].self, from: data)
    }

    private static var ownKeyring: String {
        """
        [mon.]
        	key = AQD8hAFrGt+jORAAzm0umkH5zUpsh5nBxt5d4g==
        	caps mon = "allow *"

        """
    }
    /// The keyring that `ceph-mon --mkfs` leaves in the store: all keys except `mon.`.
    private static var keyring: String {
        """
        [client.admin]
        	key = AQD8hAFrSx3pOhAAS0fXSdbCvbx+r+dCE2FnYA==
        	caps mds = "allow *"
        	caps mgr = "allow *"
        	caps mon = "allow *"
        	caps osd = "allow *"

        """
    }

    package static func newMonitor() throws -> (Host, SteppedEnvironment) {
        let environment = SteppedEnvironment()
        var map = MonMap()
        map.fsid = CephUUID(high: 0x1111_1111_2222_4333, low: 0x8444_5555_5555_5555)
        let addresses = EntityAddressVector("[v2:127.0.0.1:16950/0,v1:127.0.0.1:16951/0]")
        _ = map.add(MonInfo(name: "a", publicAddresses: try #require(addresses)))
        try environment.memory.apply(
            MonitorMkfs(monmap: map, keyring: ByteBuffer(string: keyring)).transaction)
        let monitor = try Host.started(in: environment, options: MonitorOptions())
        monitor.services.auth.keyring = try KeyRing(text: ownKeyring)
        return (monitor, environment)
    }

    /// Sends the commands to a monitor, and compares its replies. Timestamps, random keys and client
    /// connection names are ignored.
    package func replay(on monitor: Host) throws {
        for answer in answers {
            let reply = try monitor.ask(
                json: answer.command,
                input: ByteBuffer(bytes: answer.input.unicodeScalars.map { UInt8($0.value) }))
            #expect(reply.code == answer.code, "\(answer.command): \(reply.status)")
            #expect(masked(reply.status) == masked(answer.status), "\(answer.command)")
            #expect(
                masked(String(cephBytes: reply.output.byteArray)) == masked(answer.output),
                "\(answer.command)")
        }
    }

    private func masked(_ text: String) -> String {
        var text = text
        text.replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}\+0000/, with: "TIME")
        text.replace("(client.?)", with: "(client.0)")
        text.replace("\"client.?\"", with: "\"client.0\"")
        text.replace("<rank>client.?</rank>", with: "<rank>client.0</rank>")
        text.replace(/"addrvec":\[.*?\]/, with: "ADDRESSES")
        text.replace(/<addrvec>.*?<\/addrvec>/, with: "ADDRESSES")
        // Keys that come from the keyrings are not masked.
        for match in text.matches(of: /AQ[A-Za-z0-9+\/]{36}==/).reversed()
        where !(Self.keyring + Self.ownKeyring).contains(match.output) && !match.output.hasPrefix("AQCHAABl")
        {
            text.replaceSubrange(match.range, with: "KEY")
        }
        return text
    }
}
