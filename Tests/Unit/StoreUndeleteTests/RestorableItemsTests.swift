import CephCluster
import CephEncoding
import DamagedStores
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import StoreContents
@testable import StoreUndelete

/// Tests the items that a real cluster deleted during its 30 seconds of recording, or that an earlier state
/// of it lacks.
struct RestorableItemsTests {
    private func commands(_ thing: RestorableItem) -> String {
        thing.script.text(freePath: { "/free/\($0)" }, write: { "/written/\($0.name)" })
    }

    private func commands(_ words: String..., in lost: RestorableItems) throws -> [String] {
        let thing = try #require(lost.named(words).first, "\(words) is not in \(lost.all.map(\.title))")
        return commands(thing).split(separator: "\n").filter { !$0.hasPrefix("#") }.map(String.init)
    }

    @Test(arguments: ["small", "small-reef", "small-squid", "small-tentacle"])
    func `A removed key is restored with its secret, which the list does not show`(_ store: String) throws {
        let before = try RecordedMoments.before("auth", "6", in: store)
        let lost = try RestorableItems(before: before, now: RecordedMoments.newest(store))
        let thing = try #require(lost.named(["auth", "client.gone"]).first)
        #expect(thing.description == "auth client.gone  gone  had mon 'allow r'")
        let full = try MapVersions(reader: before).auth(5)
        let secret = "\(try #require(full.keys.secrets.first { "\($0.key)" == "client.gone" }).value.key)"
        #expect(
            commands(thing) == """
                ceph auth import -i - <<'END'
                [client.gone]
                    key = \(secret)
                    caps mon = "allow r"
                END

                """)
        #expect(!lost.all.map(\.description).joined().contains(secret))
    }

    @Test func `Everything that an earlier state lacks is found`() throws {
        let lost = try RestorableItems(
            before: RecordedMoments.newest(), now: RecordedMoments.before("osdmap", "8"))
        #expect(
            lost.all.map(\.title) == [
                "auth client.rbd", "config client/host:box rbd_cache", "config global osd_max_backfills",
                "config-key notes/first", "config-key notes/second", "crush", "rule coded", "profile small",
                "pool rbd",
                "pool coded", "pool cephfs.meta", "pool cephfs.data", "fs shared", "flag noout",
            ])
        #expect(lost.problems.isEmpty)
        #expect(
            try commands("config", "client/host:box", in: lost) == [
                "ceph config set client/host:box rbd_cache false"
            ])
        #expect(try commands("flag", "noout", in: lost) == ["ceph osd set noout"])
        #expect(
            try commands("pool", "cephfs.meta", in: lost) == [
                "ceph osd pool create cephfs.meta 16 16 replicated replicated_rule",
                "ceph osd pool set cephfs.meta size 3", "ceph osd pool set cephfs.meta min_size 2",
                "ceph osd pool set cephfs.meta pg_autoscale_mode on",
                "ceph osd pool set cephfs.meta recovery_priority 5",
                "ceph osd pool set cephfs.meta pg_num_min 16",
                "ceph osd pool set cephfs.meta pg_autoscale_bias 4",
                "ceph osd pool application enable cephfs.meta cephfs --yes-i-really-mean-it",
                "ceph osd pool application set cephfs.meta cephfs metadata shared",
            ])
        // The profile and the rule are missing too, and must be restored first.
        let coded = try commands("pool", "coded", in: lost)
        #expect(coded.first?.hasPrefix("ceph osd erasure-code-profile set small ") == true)
        #expect(coded.contains("ceph osd setcrushmap 4 -i /written/crushmap-with-coded"))
        #expect(coded.contains("ceph osd pool create coded 8 8 erasure small coded"))
    }

    @Test func `Nothing is lost if nothing has changed`() throws {
        let lost = try RestorableItems(before: RecordedMoments.newest(), now: RecordedMoments.newest())
        #expect(lost.all.isEmpty && lost.problems.isEmpty)
    }

    @Test func `Two clusters are not compared`() throws {
        #expect(throws: RestorableItems.Failure.self) {
            try RestorableItems(before: RecordedMoments.newest(), now: RecordedMoments.newest("small-reef"))
        }
    }

    @Test func `Values of every kind survive the shell`() throws {
        let texts = ["", "a b", "it's \"x\" $HOME `id` \\", "two\nlines\n", "END\nü", "tab\there"]
        for text in texts {
            var script = RestoreScript()
            script.ceph("set", "k", input: .bytes(.init(name: "f", bytes: ByteBuffer(string: text))))
            let directory = try TemporaryDirectory()
            let commands = try script.text(
                freePath: { $0 },
                write: { file in
                    let text = try #require(String(validating: file.bytes.readableBytesView, as: UTF8.self))
                    try text.write(toFile: "\(directory.path)/f", atomically: true, encoding: .utf8)
                    return "\(directory.path)/f"
                })
            // A stub that prints the input that `ceph -i` would read.
            let ceph = #"ceph() { if [ "$4" = - ]; then cat; else cat "$4"; fi; }"#
            #expect(try Program.run("/bin/sh", ["-ec", "\(ceph)\n\(commands)"]).text == text)
        }
    }

    @Test func `A keyring that text cannot represent, or that would crash ceph-mon, is passed as binary`()
        throws
    {
        for (name, cap) in [
            ("client.jörg", "allow r"), ("client.a", "allow\nr"), ("client.a b", "allow \"r\""),
        ] {
            let entity = try #require(AuthEntityName(name))
            let keyring = KeyRing([entity: EntityAuth(key: CryptoKey(), capTexts: [("mon", cap)])])
            let thing = RestorableItem(
                .auth, name, summary: "", script: LostKeys.script(keyring, name: name, release: .pacific))
            let isPlain = name == "client.a b"
            #expect(commands(thing).contains("<<'END'") == isPlain, "\(name) \(cap)")
            guard !isPlain, case .ceph(_, .bytes(let file)?)? = thing.script.steps.first else { continue }
            #expect(try KeyRing(bytes: file.bytes) == keyring)
        }
    }
}
