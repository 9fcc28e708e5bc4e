import CephEncoding
import CephTypes
import ClusterArchive
import Foundation
import MonitorStore
import NIOConcurrencyHelpers
import StatusPage
import Testing

@testable import ClusterWatch

/// What a cluster's commits come to as alerts.
struct AlertTests {
    private let cluster: FollowedCluster
    private let book = NIOLockedValueBox(AlertBook())

    init() throws {
        cluster = try FollowedCluster()
        try cluster.ask(#"{"prefix":"config set","who":"mon","name":"mon_allow_pool_delete","value":"true"}"#)
        try cluster.ask(#"{"prefix":"osd pool create","pool":"rbd","pg_num":8}"#)
        try cluster.record()
    }

    private func desk() -> AlertDesk {
        let desk = AlertDesk(
            ArchivePlace(cluster.path, nil), NIOLockedValueBox(TimeLine()), book, isWanted: true,
            say: { Issue.record("\($0)") },
            onLoss: {})
        desk.catchUp()
        return desk
    }

    /// Alerts of kinds that a cluster without OSDs does not have anyway.
    private func notices(_ kinds: [Alert.Kind]) -> [AlertBook.Notice] {
        book.withLockedValue { $0.waiting }.filter { kinds.contains($0.alert.kind) }
    }

    private func removePool() throws {
        try cluster.ask(
            #"{"prefix":"osd pool rm","pool":"rbd","pool2":"rbd","yes_i_really_really_mean_it":true}"#)
    }

    @Test func `a removed pool is an alert that names who did it`() throws {
        let desk = desk()
        #expect(notices([.poolRemoved]).isEmpty)
        try cluster.audit(#"{"prefix": "osd pool rm", "pool": "rbd", "pool2": "rbd"}"#)
        try removePool()
        desk.take(try cluster.record())
        let notice = try #require(notices([.poolRemoved]).first)
        #expect(notices([.poolRemoved]).count == 1)
        #expect(notice.alert.subject == "rbd" && notice.state == .happened)
        #expect(notice.cause?.who == "client.nova" && notice.cause?.from == "10.0.0.5:0/99")
        let message = String(decoding: notice.message(of: "c"), as: UTF8.self)
        #expect(
            message.contains(
                "pool 'rbd' was removed (osd pool rm by client.nova from 10.0.0.5:0/99)"),
            "\(message)")
    }

    @Test func `nobody is accused of a command that was refused`() throws {
        let desk = desk()
        let command = #"{"prefix": "osd pool rm", "pool": "rbd", "pool2": "rbd"}"#
        try removePool()
        try cluster.audit(command)
        try cluster.audit(command, of: "client.glance", isRefused: true)
        desk.take(try cluster.record())
        #expect(notices([.poolRemoved]).map(\.cause?.who) == ["client.nova"])
    }

    @Test func `what happened while the program was down is told after its start, and once`() throws {
        _ = desk()
        try cluster.environment.advance(by: .seconds(100))
        try removePool()
        try cluster.record()
        _ = desk()
        #expect(notices([.poolRemoved]).count == 1)
        _ = desk()
        #expect(notices([.poolRemoved]).count == 1)
    }

    @Test func `versions that nobody saw do not hide what they did`() throws {
        let desk = desk()
        try removePool()
        try cluster.environment.advance(by: .seconds(2))
        try cluster.copyAll()
        desk.take(try cluster.record())
        try cluster.ask(#"{"prefix":"config-key set","key":"a","val":"b"}"#)
        desk.take(try cluster.record())
        #expect(notices([.poolRemoved]).count == 1)
    }

    @Test func `a key that may do everything is an alert, others are none`() throws {
        let desk = desk()
        try cluster.ask(
            #"{"prefix":"auth get-or-create","entity":"client.ok","caps":["mon","allow r","osd","allow rw"]}"#
        )
        try cluster.ask(
            #"{"prefix":"auth get-or-create","entity":"mgr.x","caps":["mon","profile mgr","osd","allow *"]}"#)
        desk.take(try cluster.record())
        #expect(notices([.keyAllowsAll]).isEmpty)
        try cluster.ask(
            #"{"prefix":"auth caps","entity":"client.ok","caps":["mon","allow *","osd","allow *"]}"#)
        desk.take(try cluster.record())
        #expect(
            notices([.keyAllowsAll]).map(\.alert.text) == [
                "client.ok may do everything now ('allow *' for mon, osd)"
            ])
    }

    @Test func `min_size 1 is told once, and again when it comes back`() throws {
        let desk = desk()
        func set(_ size: Int) throws {
            try cluster.ask(#"{"prefix":"osd pool set","pool":"rbd","var":"min_size","val":"\#(size)"}"#)
            desk.take(try cluster.record())
            try cluster.ask(#"{"prefix":"config-key set","key":"a","val":"\#(size)"}"#)
            desk.take(try cluster.record())
        }
        // The autoscaler sets something else of every new pool.
        try cluster.audit(#"{"prefix": "osd pool set", "pool": "rbd", "var": "pg_num", "val": "8"}"#)
        try set(1)
        #expect(notices([.minSize]).map(\.state) == [.began])
        #expect(notices([.minSize]).first?.cause == nil)
        try set(2)
        try set(1)
        #expect(notices([.minSize]).map(\.state) == [.began, .ended, .began])
    }

    @Test func `a flag is an alert when it has been set for a day, with who set it`() throws {
        try cluster.audit(#"{"prefix": "osd set", "key": "noout"}"#)
        try cluster.ask(#"{"prefix":"osd set","key":"noout"}"#)
        let facts = try ClusterFacts(cluster.environment.memory)
        var book = AlertBook()
        book.isWanted = true
        let start = cluster.now.seconds1970
        func flags(after seconds: Double) -> [AlertBook.Notice] {
            book.look(at: facts, after: facts, now: start + seconds)
            return book.waiting.filter { $0.alert.kind == .flag }
        }
        #expect(flags(after: 0).isEmpty && flags(after: 80000).isEmpty)
        #expect(flags(after: 90000).map(\.alert.subject) == ["noout"])
        #expect(flags(after: 99000).first?.cause?.who == "client.nova")
    }

    @Test func `silence of all monitors is an alert, and what is open stays open meanwhile`() {
        var book = AlertBook()
        book.isWanted = true
        book.look(nil, now: 100)
        #expect(book.waiting.isEmpty)
        for time in [110.0, 120] { book.look("silence", now: time) }
        book.look(nil, now: 130)
        #expect(book.waiting.map(\.state) == [.began, .ended])
        #expect(book.next(at: 110) == nil)
        #expect(book.next(at: 116)?.alert.kind == .noQuorum)
    }

    @Test func `an unreachable webhook is owed the newest alerts`() {
        var book = AlertBook()
        book.isWanted = true
        for time in 0..<AlertBook.mostWaiting {
            book.look(time % 2 == 1 ? nil : "silence", now: Double(time))
        }
        for time in 0..<10 { book.look(time % 2 == 1 ? nil : "silence", now: Double(5000 + time)) }
        #expect(book.waiting.count == AlertBook.mostWaiting)
        #expect(book.waiting.last?.time == 5009)
    }
}
