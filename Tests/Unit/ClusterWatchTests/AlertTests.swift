import CephEncoding
import ClusterArchive
import Foundation
import MonitorStore
import NIOConcurrencyHelpers
import StatusPage
import TestClusters
import Testing

@testable import ClusterWatch

/// The alerts that a cluster's commits raise.
struct AlertTests {
    private let cluster: FollowedCluster
    private let alerts = NIOLockedValueBox(AlertState())

    init() throws {
        cluster = try FollowedCluster()
        try cluster.ask(#"{"prefix":"config set","who":"mon","name":"mon_allow_pool_delete","value":"true"}"#)
        try cluster.ask(#"{"prefix":"osd pool create","pool":"rbd","pg_num":8}"#)
        try cluster.record()
    }

    private func evaluator() -> AlertEvaluator {
        let evaluator = AlertEvaluator(
            ArchiveLocation(cluster.path, nil), NIOLockedValueBox(Timeline()), alerts, hasWebhook: true,
            log: { Issue.record("\($0)") },
            onSkippedCommits: {})
        evaluator.catchUp()
        return evaluator
    }

    /// The queued notifications of some kinds. A cluster without OSDs raises others too.
    private func notices(_ kinds: [Alert.Kind]) -> [AlertState.Notice] {
        alerts.withLockedValue { $0.waiting }.filter { kinds.contains($0.alert.kind) }
    }

    private func removePool() throws {
        try cluster.ask(
            #"{"prefix":"osd pool rm","pool":"rbd","pool2":"rbd","yes_i_really_really_mean_it":true}"#)
    }

    @Test func `A removed pool raises an alert that names the client`() throws {
        let evaluator = evaluator()
        #expect(notices([.poolRemoved]).isEmpty)
        try cluster.audit(#"{"prefix": "osd pool rm", "pool": "rbd", "pool2": "rbd"}"#)
        try removePool()
        evaluator.evaluate(try cluster.record())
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

    @Test func `A refused command is not named as a cause`() throws {
        let evaluator = evaluator()
        let command = #"{"prefix": "osd pool rm", "pool": "rbd", "pool2": "rbd"}"#
        try removePool()
        try cluster.audit(command)
        try cluster.audit(command, of: "client.glance", isRefused: true)
        evaluator.evaluate(try cluster.record())
        #expect(notices([.poolRemoved]).map(\.cause?.who) == ["client.nova"])
    }

    @Test func `A change during downtime raises one alert after the restart`() throws {
        _ = evaluator()
        try cluster.environment.advance(by: .seconds(100))
        try removePool()
        try cluster.record()
        _ = evaluator()
        #expect(notices([.poolRemoved]).count == 1)
        _ = evaluator()
        #expect(notices([.poolRemoved]).count == 1)
    }

    @Test func `A change in skipped commits still raises its alert`() throws {
        let evaluator = evaluator()
        try removePool()
        try cluster.environment.advance(by: .seconds(2))
        try cluster.copyAll()
        evaluator.evaluate(try cluster.record())
        try cluster.ask(#"{"prefix":"config-key set","key":"a","val":"b"}"#)
        evaluator.evaluate(try cluster.record())
        #expect(notices([.poolRemoved]).count == 1)
    }

    @Test func `Only a key with full access raises an alert`() throws {
        let evaluator = evaluator()
        try cluster.ask(
            #"{"prefix":"auth get-or-create","entity":"client.ok","caps":["mon","allow r","osd","allow rw"]}"#
        )
        try cluster.ask(
            #"{"prefix":"auth get-or-create","entity":"mgr.x","caps":["mon","profile mgr","osd","allow *"]}"#)
        evaluator.evaluate(try cluster.record())
        #expect(notices([.keyAllowsAll]).isEmpty)
        try cluster.ask(
            #"{"prefix":"auth caps","entity":"client.ok","caps":["mon","allow *","osd","allow *"]}"#)
        evaluator.evaluate(try cluster.record())
        #expect(
            notices([.keyAllowsAll]).map(\.alert.text) == [
                "client.ok now has full access ('allow *' for mon, osd)"
            ])
    }

    @Test func `min_size 1 raises one alert, and another when it is set again`() throws {
        let evaluator = evaluator()
        func set(_ size: Int) throws {
            try cluster.ask(#"{"prefix":"osd pool set","pool":"rbd","var":"min_size","val":"\#(size)"}"#)
            evaluator.evaluate(try cluster.record())
            try cluster.ask(#"{"prefix":"config-key set","key":"a","val":"\#(size)"}"#)
            evaluator.evaluate(try cluster.record())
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

    @Test func `A flag raises an alert after a day, which names the client that set it`() throws {
        try cluster.audit(#"{"prefix": "osd set", "key": "noout"}"#)
        try cluster.ask(#"{"prefix":"osd set","key":"noout"}"#)
        let snapshot = try ClusterSnapshot(cluster.environment.memory)
        var alerts = AlertState()
        alerts.hasWebhook = true
        let start = cluster.now.inSeconds
        func flags(after seconds: Double) -> [AlertState.Notice] {
            alerts.evaluate(snapshot, after: snapshot, now: start + seconds)
            return alerts.waiting.filter { $0.alert.kind == .flag }
        }
        #expect(flags(after: 0).isEmpty && flags(after: 80000).isEmpty)
        #expect(flags(after: 90000).map(\.alert.subject) == ["noout"])
        #expect(flags(after: 99000).first?.cause?.who == "client.nova")
    }

    @Test func `An outage of all monitors raises one alert, which ends with the outage`() {
        var alerts = AlertState()
        alerts.hasWebhook = true
        alerts.evaluateFollower(outage: nil, now: 100)
        #expect(alerts.waiting.isEmpty)
        for time in [110.0, 120] { alerts.evaluateFollower(outage: "silence", now: time) }
        alerts.evaluateFollower(outage: nil, now: 130)
        #expect(alerts.waiting.map(\.state) == [.began, .ended])
        #expect(alerts.next(at: 110) == nil)
        #expect(alerts.next(at: 116)?.alert.kind == .noQuorum)
    }

    @Test func `A rejected alert holds up no other, and is retried until its condition has ended`() throws {
        var alerts = AlertState()
        alerts.hasWebhook = true
        alerts.evaluateFollower(outage: "silence", writeFailure: "full", now: 100)
        let first = try #require(alerts.next(at: 110))
        alerts.rejected(first, at: 110)
        let second = try #require(alerts.next(at: 110))
        #expect(second.alert != first.alert)
        alerts.sent(second)
        #expect(alerts.next(at: 114) == nil)
        alerts.rejected(try #require(alerts.next(at: 115)), at: 115)
        alerts.evaluateFollower(outage: nil, writeFailure: "full", now: 120)
        let end = try #require(alerts.next(at: 120))
        #expect(end.state == .ended)
        alerts.sent(end)
        #expect(alerts.waiting.isEmpty)
    }

    @Test func `The queue for an unreachable webhook keeps the newest alerts`() {
        var alerts = AlertState()
        alerts.hasWebhook = true
        for time in 0..<AlertState.maxQueued {
            alerts.evaluateFollower(outage: time % 2 == 1 ? nil : "silence", now: Double(time))
        }
        for time in 0..<10 {
            alerts.evaluateFollower(outage: time % 2 == 1 ? nil : "silence", now: Double(5000 + time))
        }
        #expect(alerts.waiting.count == AlertState.maxQueued)
        #expect(alerts.waiting.last?.time == 5009)
    }
}
