import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import MonitorHarness
import NIOCore
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// The command table, compared with `get_command_descriptions` of Ceph 16.2.15, 18.2.7, 19.2.9 and 20.2.4. The help texts are
/// blank in the fixtures and are not compared.
@Suite struct CommandTableTests {
    /// The descriptions as they are written, without their numbers.
    private func descriptions(_ text: String) -> [String] {
        text.split(separator: /"cmd[0-9]+":/).dropFirst().map { part in
            String(part.reversed().drop { ",}".contains($0) }.reversed())
        }
    }

    @Test(arguments: [
        (CephRelease.pacific, "descriptions.json"), (.reef, "descriptions-reef.json"),
        (.tentacle, "descriptions-tentacle.json"),
    ])
    func `get_command_descriptions equals Ceph's except for the help`(release: CephRelease, file: String)
        throws
    {
        let text = String(decoding: try Fixtures.data("commands/\(file)"), as: UTF8.self)
        let real = descriptions(text)
        #expect(real.count > 340)
        var formatter = CephFormatter(.json, release: release)
        CommandRegistry.ofMonitor[release].dump(to: &formatter, with: CommandTable.ofManagers[release])
        let own = descriptions(formatter.text.replacing(/"help":"[^"]*"/, with: #""help":"""#))
        for (own, wanted) in zip(own, real) where own != wanted {
            Issue.record("\(own) is not \(wanted)")
            break
        }
        #expect(own.count == real.count)
    }

    /// Backported commands come last, so the order is not compared.
    @Test(arguments: [(CephRelease.quincy, "17.2.9"), (.squid, "19.2.9"), (.umbrella, "21.2.2")])
    func `a cluster has the commands of the installed point release`(release: CephRelease, version: String)
        throws
    {
        let (monitor, _) = try TestEnvironment.newCluster(release: release)
        if release >= .squid {
            try monitor.run(
                "mon feature set",
                ["feature_name": "cephx_auth_aes256k", "yes_i_really_mean_it": .bool(true)])
        }
        monitor.installedVersion = ProgramVersion(number: version, commit: "abc", release: release)
        monitor.chooseVersion()
        let reply = try monitor.ask("get_command_descriptions").output.cephText
        let own = descriptions(reply.replacing(/"help":"[^"]*"/, with: #""help":"""#))
        let real = descriptions(
            String(decoding: try Fixtures.data("commands/descriptions-\(release).json"), as: UTF8.self))
        #expect(real.count > 340)
        #expect(Set(own).symmetricDifference(real) == [])
    }

    /// `ceph -h` omits commands without help.
    @Test(arguments: [CephRelease.pacific, .quincy, .reef, .squid, .tentacle, .umbrella])
    func `every command has one line of help`(release: CephRelease) {
        let commands = CommandTable.all[release]
        #expect(commands.count > 340)
        #expect(commands.filter { !(10...100).contains($0.help.count) }.map(\.signature) == [])
    }

    /// `ceph` of 16.2 fails on any unknown field in the descriptions, whichever command its user typed.
    @Test func `Older clients get command descriptions with only the fields that they know`() {
        func text(_ peer: CephFeatures) -> String {
            var formatter = CephFormatter(.json, release: .tentacle)
            CommandRegistry.ofMonitor[.tentacle].dump(to: &formatter, with: [], for: peer)
            return formatter.text
        }
        let tentacle = text(.reef)
        #expect(tentacle.contains(#""positional":false"#) && tentacle.contains(#""req":false"#))
        let pacific = text(.all)
        #expect(!pacific.contains("\"positional\":") && pacific.contains(#""req":"false""#))
        #expect(pacific.contains("CephBool"))
        let luminous = text(CephFeatures.all.subtracting(.serverNautilus))
        #expect(!luminous.contains("CephBool"))
        #expect(luminous.contains(#""strings":"--yes-i-really-mean-it","type":"CephChoices""#))
    }

    @Test(arguments: [CephRelease.pacific, .quincy, .tentacle])
    func `req is spelled as in the cluster's release, and is a boolean between programs since Quincy`(
        release: CephRelease
    ) {
        func text(_ peer: CephFeatures) -> String {
            var formatter = CephFormatter(.json, release: release)
            CommandRegistry.ofMonitor[release].dump(
                to: &formatter, with: CommandTable.ofManagers[release], for: peer)
            return formatter.text
        }
        #expect(text(.all).contains(#""req":"False""#) == (release == .pacific))
        #expect(text(.tentacle).contains(#""req":false"#) == (release >= .quincy))
    }

    @Test func `a client of 16.2 never sees that a manager's parameter is not positional`() {
        var formatter = CephFormatter(.json, release: .quincy)
        CommandSignature("orch ps name=refresh,type=CephBool,positional=false").dump(
            to: &formatter, for: .all)
        #expect(!formatter.text.contains("positional"))
    }

    @Test func `every handler has a command in the table, and no command has two handlers`() {
        let table = Set(
            CommandTable.all[.pacific].map(\.signature) + CommandTable.all[.newest].map(\.signature))
        let known = Set(table.map(CommandSignature.prefix(of:)))
        let prefixes = Monitor.allCommands.map(\.prefix)
        #expect(prefixes.filter { !known.contains($0) } == [])
        #expect(Set(prefixes).count == prefixes.count)
    }

    @Test func `a monitor's commands follow the release of its cluster`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        #expect(monitor.commands["nvme-gw show"] == nil)
        #expect(monitor.commands["mds dump"]?.flags == .obsolete)
        var newer = monitor.monmap
        newer.minMonRelease = .tentacle
        monitor.member.replaceMap(newer)
        #expect(monitor.commands["nvme-gw show"]?.signature.parameters.count == 2)
        #expect(monitor.commands["mds dump"] == nil)
    }

    @Test func `deprecated commands are rejected while the debug option for finding them is set`() throws {
        let options = MonitorOptions(["mon_debug_deprecated_as_obsolete": "true"])
        let (monitor, _) = try TestEnvironment.newCluster(options: options)
        let answer = try monitor.ask("config-key list")
        #expect(answer.code == -95)
        #expect(answer.status == "command is obsolete; please check usage and/or man page")
        #expect(try monitor.ask("config-key ls").code == 0)
    }
}
