import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import SeededRandom
import TestSupport
import Testing

/// Gives the tool stores, arguments and paths with awkward bytes.
@Suite struct AwkwardNameTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    /// Runs a script in the directory, with the tool as `$0`.
    @discardableResult
    private func shell(_ script: String) throws -> ProgramResult {
        let result = try Program.run("sh", ["-ec", "cd \(directory.path); \(script)", Tool.path])
        #expect(result.status == 0, "\(script): \(result.errorText)")
        return result
    }

    private func makeStores(withKeys values: [([UInt8], [UInt8])]) throws {
        _ = try SmallStore.copy(in: directory, as: "new")
        var transaction = StoreTransaction()
        for (key, value) in values {
            transaction.put("mon_config_key", String(cephBytes: key), ByteBuffer(bytes: value))
        }
        try MonitorDirectory(path: SmallStore.copy(in: directory, as: "old")).open().apply(
            transaction, sync: true)
    }

    @Test func `The script of undelete restores any value, and runs nothing else`() throws {
        var random = SeededRandom(seed: 7)
        let values =
            [Array("x'\u{301}; echo run #".utf8)]
            + (0..<Tier.count(5, long: 100)).map { _ in AwkwardBytes.random(using: &random) }
        try makeStores(withKeys: values.enumerated().map { (Array("k\($0)".utf8), $1) })
        for (index, value) in values.enumerated() {
            let script = try shell("$0 new undelete config-key k\(index) --from old | tee script").output
            #expect(AwkwardBytes.isSafeToShow(script))
            let restored = try shell(#"ceph() { shift 4; cat "$1"; }; . ./script"#).output
            #expect(Array(restored) == value)
        }
    }

    @Test func `Listings are valid in their format`() throws {
        var random = SeededRandom(seed: 8)
        try makeStores(withKeys: (0..<200).map { _ in (AwkwardBytes.random(using: &random), [1]) })
        for command in ["new undelete --from old", "old summary", "old check || true"] {
            #expect(AwkwardBytes.isSafeToShow(try shell("$0 \(command)").output), "\(command)")
        }
        for command in ["new undelete --from old", "old list", "old dump-keys"] {
            _ = try JSONSerialization.jsonObject(with: shell("$0 \(command) -f json").output)
        }
    }

    @Test func `Arguments that differ only in invalid or decomposed bytes name different keys`() throws {
        try makeStores(withKeys: [
            ([0xff], [0x31]), (Array("e\u{301}".utf8), [0x32]), (Array("\u{e9}".utf8), [0x33]),
        ])
        let script =
            #"for k in '\377' '\376' 'e\314\201' '\303\251'; do $0 old ask config-key get "$(printf $k)" || true; done"#
        #expect(try shell(script).text == "123")
    }

    @Test func `A store works under a path with any bytes`() throws {
        _ = try SmallStore.copy(in: directory)
        try shell(
            #"""
            p=$(printf 'e\314\201\377'); mv mon "$p"; $0 "$p" store-copy "$p.copy"; $0 "$p" convert --to rocksdb
            $0 "$p" compact; $0 "$p" set a b ver 1; $0 "$p" replay-trace "$p/undo-1.trace"; $0 "$p.copy" check
            test $(ls | wc -l) = 2 -a -d "$p.copy"
            """#)
    }

    @Test func `A runbook that is too large is refused before it is read`() throws {
        try shell("truncate -s 1G large")
        for option in ["--file", "osd setcrushmap -i"] {
            let result = try shell(
                "ulimit -d 500000; $0 \(SmallStore.path) plan \(option) large || echo status $?")
            #expect(
                result.text == "status 64\n" && result.errorText.contains("MiB from large"),
                "\(result.errorText)")
        }
    }
}
