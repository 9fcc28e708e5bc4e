import CephCluster
import CephCommon
import CephEncoding
import DamagedStores
import MonitorStore
import TestSupport
import Testing

@testable import StoreBlame
@testable import StoreHistory

/// Tests the attribution of changes in recorded clusters whose commands are known.
struct BlameTests {
    private func blame(_ words: String, in store: any KeyValueReader) throws -> [BlamedChange] {
        try Blame(BlameSubject(words.split(separator: " ").map(String.init)), in: store).changes(last: 1)
            .shown
    }

    /// `size none → 3: ceph osd pool create …`
    private func told(_ words: String, _ store: String = "small") throws -> [String] {
        try blame(words, in: RecordedMoments.newest(store)).map { change in
            let who = change.culprits.joined(separator: "|")
                .replacing(/client\.admin \(client\.\? 127\.0\.0\.1:0\/\d+\)/, with: "admin")
            return "\(change.title): \(who)"
        }
    }

    @Test(arguments: ["small", "small-reef", "small-squid", "small-tentacle"])
    func `The command that made a change is named`(_ store: String) throws {
        #expect(try told("flag noout", store) == ["flag unset → set: admin: ceph osd set noout"])
        #expect(
            try told("pool rbd size", store) == [
                "size none → 3: admin: ceph osd pool create rbd 8 8 replicated"
            ])
        #expect(
            try told("pool rbd rbd", store) == [
                "rbd none → enabled: admin: ceph osd pool application enable rbd rbd"
            ])
        #expect(
            try told("pool gone size", store) == [
                "size 3 → none: admin: ceph osd pool delete gone gone --yes-i-really-really-mean-it"
            ])
    }

    /// In the store `small`, the monitor exited before this command's audit line was committed.
    @Test(arguments: ["small-reef", "small-squid", "small-tentacle"])
    func `The command that created a key is named`(_ store: String) throws {
        #expect(
            try told("auth client.rbd mon", store) == [
                "mon none → profile rbd: admin: ceph auth get-or-create client.rbd mon 'profile rbd' osd 'profile rbd pool=rbd'"
            ])
    }

    @Test func `For an option only the sender is known, since the log redacts the command`() throws {
        #expect(
            try told("config client/host:box rbd_cache") == [
                "rbd_cache none → false: probably admin: (config set or config-key set: the log hides which)"
            ])
        #expect(
            try told("config mon mon_max_pg_per_osd") == [
                "mon_max_pg_per_osd 500 → none: admin: ceph config rm mon mon_max_pg_per_osd"
            ])
    }

    @Test func `An option without a section is found in every section`() throws {
        #expect(
            try told("config mon_max_pg_per_osd") == [
                "mon mon_max_pg_per_osd 500 → none: admin: ceph config rm mon mon_max_pg_per_osd"
            ])
        #expect(
            try told("config rbd-cache").first?.hasPrefix("client/host:box rbd_cache none → false") == true)
    }

    @Test func `A change that no command explains is not attributed`() throws {
        // The cluster's initial keys.
        let changes = try blame("auth client.bootstrap-osd mon", in: RecordedMoments.newest())
        let isNobody = if case .nobody? = changes.first?.verdict { true } else { false }
        #expect(isNobody, "\(changes)")
        #expect(try blame("pool nothing", in: RecordedMoments.newest()).isEmpty)
    }

    @Test(arguments: [
        (
            "osd 2 reweight", "0", #""osd pool set", "pool": "p", "var": "recovery_priority", "val": "2""#,
            false
        ),
        ("osd 2 reweight", "0", #""osd primary-affinity", "id": 2, "weight": 0.0"#, false),
        ("osd 2 reweight", "0", #""osd in", "ids": ["2"]"#, false),
        ("osd 2 reweight", "0", #""osd out", "ids": ["1", "osd.2"]"#, true),
        ("osd 2 reweight", "0.299988", #""osd reweight", "id": 2, "weight": 0.3"#, true),
        ("osd 2 weight", "0.5", #""osd crush reweight", "name": "osd.2", "weight": 0.5"#, true),
        ("osd 2 weight", "0.5", #""osd crush reweight", "name": "osd.21", "weight": 0.5"#, false),
        ("osd 2 weight", "0.5", #""osd reweight", "id": 2, "weight": 0.5"#, false),
        ("osd 2 weight", "0.5", #""osd crush create-or-move", "id": 2, "weight": 0.5"#, false),
        ("osd 2 reweight", "0.5", #""osd crush reweight", "name": "osd.2", "weight": 0.5"#, false),
        ("pool rbd rbd", "enabled", #""osd pool application enable", "pool": "other", "app": "rbd""#, false),
        ("pool rbd size", "2", #""osd pool mksnap", "pool": "rbd", "snap": "s""#, false),
        (
            "rule host", "x",
            #""osd crush rule create-replicated", "name": "r", "root": "default", "type": "host""#, false
        ),
        ("flag noout", "set", #""osd set-group", "flags": "noout", "who": ["h1"]"#, false),
        ("fs files max_mds", "2", #""fs add_data_pool", "fs_name": "files", "pool": "p""#, false),
    ])
    func `A command is matched by the meaning of its arguments`(
        words: String, new: String, json: String, matches: Bool
    ) throws {
        let subject = try BlameSubject(words.split(separator: " ").map(String.init))
        let message = "from='client.?' entity='client.a' cmd='[{\"prefix\": \(json)}]': finished"
        let command = try #require(LoggedCommand(LogEntry(message: message, channel: "audit"), version: 1))
        let change = BlamedChange(
            part: subject.part ?? "", old: "1", isOldKnown: true, new: new, service: subject.service,
            version: 1, time: nil, isTimeEstimated: false)
        #expect(CommandMatcher(subject, change).names(command) == matches)
    }

    @Test func `Secrets are never shown`() throws {
        let changes = try blame("auth client.rbd", in: RecordedMoments.newest())
        let key = try #require(changes.first { $0.part == "key" }?.new)
        var formatter = CephFormatter(.json)
        formatter.dump("blame", each: "change", changes)
        let shown = changes.map(\.title).joined() + String(decoding: Array(formatter.drain()), as: UTF8.self)
        #expect(!key.isEmpty && !shown.contains(key))
    }

    @Test func `Unknown subjects are rejected`() {
        for words in [
            [], ["pools"], ["pool"], ["flag", "noout", "x"], ["flag", "nout"], ["osd", "0", "wieght"],
            ["crush", "x"],
        ] {
            #expect(throws: BlameSubject.Unknown.self) { try BlameSubject(words) }
        }
    }

    @Test(arguments: [
        (
            #"cmd='[{"prefix": "osd pool set", "pool": "a b", "var": "size", "val": "2"}]': finished"#,
            "ceph osd pool set 'a b' size 2"
        ),
        (
            #"cmd='[{"prefix": "fs new", "n": 3, "force": true, "l": ["x", "\u00fc\n"]}]': finished"#,
            "ceph fs new --force x 'ü\\n' 3"
        ),
        (#"cmd='[{"entity": "client.a", "prefix": "auth rm"}]': finished"#, "ceph auth rm client.a"),
        ("", "(config set or config-key set: the log hides which)"),
        (#"cmd=[{"prefix": "osd pool set"}]: dispatch"#, nil), (#"cmd='[{"prefix": "osd': finished"#, nil),
        (#"cmd='[{"prefix": }]': finished"#, nil),
    ])
    func `An audit log line is parsed`(_ line: String, _ text: String?) {
        let message = "from='client.? 10.0.0.5:0/413' entity='client.nova' \(line)"
        let entry = LogEntry(message: message, channel: "audit")
        let command = LoggedCommand(entry, version: 1)
        #expect(command?.text == text)
        #expect(
            command == nil || command?.entity == "client.nova" && command?.from == "client.? 10.0.0.5:0/413")
    }
}
