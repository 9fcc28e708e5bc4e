import Foundation
import TestSupport
import Testing

/// Removes objects from a real monitor, and restores them with exactly the commands that `undelete` prints.
@Suite(
    .tier(.ceph),
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(if: LibradosClient.isInstalled, "Ceph's Python library is not installed"))
struct UndeleteTests {
    private static let losses = [
        #"{"prefix": "auth rm", "entity": "client.rbd"}"#,
        #"{"prefix": "config rm", "who": "client/host:box", "name": "rbd_cache"}"#,
        #"{"prefix": "config-key rm", "key": "notes/second"}"#,
        #"{"prefix": "osd pool delete", "pool": "coded", "pool2": "coded", "yes_i_really_really_mean_it": true}"#,
        #"{"prefix": "osd crush rule rm", "name": "coded"}"#,
        #"{"prefix": "osd erasure-code-profile rm", "name": "small"}"#,
    ]

    @Test func `A key, an option, a config-key, the CRUSH map and a profile are restored`() throws {
        let directory = try TemporaryDirectory()
        let old = "\(Fixtures.directory)/stores/small"
        let store = try directory.copy(of: old, as: "mon")
        let monitor = try CephMonitor(dataDirectory: store)
        let answers = try LibradosClient.ask(monitor.configuration, Self.losses, options: ["name=mon."])
        #expect(answers.allSatisfy { $0.hasPrefix("[0,") }, "\(answers)")

        let environment = ["CEPH_ARGS": "-c \(monitor.configuration) -n mon. --connect-timeout 30"]
        func undelete(_ words: String...) throws -> ProgramResult {
            let tool = Program.built("monstore-tool")
            let shell = "cd \(directory.path) && exec \"$@\""
            return try Program.run(
                "/bin/sh", ["-c", shell, "sh", tool, store, "undelete"] + words + ["--from", old],
                environment: environment)
        }
        #expect(
            try undelete().text.split(separator: "\n").map { $0.split(separator: "  ")[0] } == [
                "auth client.rbd", "config client/host:box rbd_cache", "config-key notes/second", "crush",
                "rule coded",
                "profile small", "pool coded",
            ])
        for thing in [
            ["auth", "client.rbd"], ["config", "client/host:box"], ["config-key", "notes/second"],
            ["profile", "small"],
        ] {
            let commands = try undelete(thing[0], thing[1]).text
            let result = try Program.run("/bin/sh", ["-ec", commands], environment: environment)
            #expect(result.status == 0, "\(commands)\n\(result.errorText)")
        }
        let run = try undelete("crush", "--run", "--yes")
        #expect(run.status == 0, "\(run.text)\n\(run.errorText)")
        #expect(
            run.errorText.contains(
                "Predicted result:\nI/O that works now continues.\n\naccepted: osd setcrushmap"),
            "\(run.errorText)")
        // Only a deleted pool's objects cannot be restored.
        #expect(try undelete().text.hasPrefix("pool coded "))
        #expect(try undelete().text.split(separator: "\n").count == 1)
    }
}
