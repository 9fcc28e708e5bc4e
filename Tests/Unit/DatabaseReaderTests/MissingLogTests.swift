import Testing

@testable import DatabaseReader

/// A salvage reports the missing write-ahead logs for which the reader refuses a store.
@Suite struct MissingLogTests {
    private let store = HandMadeStore(lastSequence: 50)

    @Test(arguments: [(51, 52, nil), (52, 53, 52), (51, 60, 60)] as [(UInt64, UInt64, UInt64?)])
    func `values that precede a missing log are suspect`(first: UInt64, second: UInt64, safe: UInt64?) throws
    {
        store.directory.write(HandMade.record(first, "a"), to: "000006.log")
        store.directory.write(HandMade.record(second, "b"), to: "000008.log")
        let (result, contents) = try store.salvage()
        #expect(contents == ["a=v", "b=v"])
        #expect(result.lost.count == (safe == nil ? 0 : 1))
        #expect((0...60).first { !result.mayBeOld(sequence: $0) } == safe ?? 0)
        #expect(((try? store.snapshot()) == nil) == (safe != nil))
    }

    @Test func `an oldest log of zeros is a loss if the next one begins later than the tables end`() throws {
        store.directory.write(HandMade.filler(40, 0), to: "000006.log")
        store.directory.write(HandMade.record(60, "b"), to: "000008.log")
        #expect(try store.salvage().result.mayBeOld(sequence: 50))
    }

    @Test(arguments: [59, 0] as [UInt64])
    func `an unlisted table may fill a gap, even if a compaction has dropped its numbers`(newest: UInt64)
        throws
    {
        store.directory.write(HandMade.record(51, "a"), to: "000006.log")
        store.directory.write(HandMadeTable([HandMade.entry("c", newest)]).bytes, to: "000100.ldb")
        store.directory.write(HandMade.record(60, "b"), to: "000101.log")
        #expect(try !store.salvage().result.mayBeOld(sequence: 51))
    }

    @Test func `without a MANIFEST, an obsolete log is no sign of a loss`() throws {
        store.directory.remove(HandMadeStore.manifest)
        store.directory.write(HandMade.record(20, "a"), to: "000003.log")
        store.directory.write(HandMade.record(60, "b"), to: "000006.log")
        #expect(try !store.salvage().result.mayBeOld(sequence: 0))
    }
}
