import CephCluster
import CephEncoding
import Foundation
import MonitorHarness
import NIOCore
import TestSupport

/// Two identical small clusters, one with swift-ceph-mon and one with ceph-mon, for comparing their access
/// control.
final class AccessMatrix {
    /// The effects of one message.
    struct Outcome: Hashable, Sendable, CustomStringConvertible {
        var answers: Set<String> = []
        /// The services that committed something.
        var changes: Set<String> = []
        var isEmpty: Bool { answers.isEmpty && changes.isEmpty }

        func subtracting(_ other: Outcome) -> Outcome {
            Outcome(
                answers: answers.subtracting(other.answers), changes: changes.subtracting(other.changes))
        }

        var description: String {
            isEmpty
                ? "nothing"
                : (answers.sorted() + changes.sorted().map { "\($0) changed" }).joined(separator: ", ")
        }
    }

    private let ours: AccessSide
    private let theirs: AccessSide
    /// The number of times that ceph-mon crashed and was restarted.
    private(set) var deaths = 0

    /// Options that suppress background activity.
    private static let quiet = """
        paxos_propose_interval = 0.02
        paxos_min_wait = 0.01
        mds_beacon_grace = 36000
        mon_mgr_beacon_grace = 36000
        mon_mgr_mkfs_grace = 36000
        mon_osd_report_timeout = 36000
        mon_osd_down_out_interval = 0
        """

    init() async throws {
        let fsid = PreparedCluster.fsid.description
        ours = try await AccessSide(OwnCluster(options: Self.quiet, fsid: fsid))
        theirs = try await AccessSide(OwnCluster(originals: ["a"], options: Self.quiet, fsid: fsid))
        for side in [ours, theirs] {
            for command in PreparedCluster.commands { try await side.ask(command) }
            _ = try await side.changes()
        }
    }

    func shutDown() async {
        await ours.admin.shutDown()
        await theirs.admin.shutDown()
    }

    /// Creates the same key in both clusters.
    func key(_ entity: AuthEntityName, _ caps: String) async throws -> KeyRing {
        let words = "\"entity\":\"\(entity)\",\"caps\":[\"mon\",\"\(caps)\"]"
        try await ours.ask("{\"prefix\":\"auth get-or-create\",\(words)}")
        let made = try await ours.ask("{\"prefix\":\"auth get\",\"entity\":\"\(entity)\"}")
        try await theirs.ask(#"{"prefix":"auth import"}"#, input: made)
        for side in [ours, theirs] { _ = try await side.changes() }
        return try KeyRing(bytes: made)
    }

    /// Sends the message to both monitors, and waits until their outcomes match or a timeout expires.
    func compare(
        _ message: AccessMessage, _ identity: DirectClient.Identity, isV1: Bool
    ) async throws -> (ours: Outcome, theirs: Outcome) {
        let addresses = [ours, theirs].compactMap { isV1 ? $0.addresses.legacy : $0.addresses.msgr2 }
        async let one = message.send(as: identity, to: addresses[0])
        async let other = message.send(as: identity, to: addresses[1])
        let clients = (mine: await one, real: await other)
        var mine = Outcome(answers: clients.mine == nil ? [] : ["let in"])
        var real = Outcome(answers: clients.real == nil ? [] : ["let in"])
        let began = Date()
        // ceph-mon sends the monmap to every msgr v1 peer shortly after it authenticates.
        var ignored: Set<String> = isV1 && identity.keyring != nil ? ["MMonMap"] : []
        // Both monitors send each new epoch to an arbitrary up OSD, and an earlier message may have caused
        // that epoch.
        if identity.entity.type == .osd { ignored.insert("MOSDMap") }
        repeat {
            mine.answers.formUnion(clients.mine?.takeAnswers().map(AccessMessage.text) ?? [])
            real.answers.formUnion(clients.real?.takeAnswers().map(AccessMessage.text) ?? [])
            mine.answers.subtract(ignored)
            real.answers.subtract(ignored)
            mine.changes.formUnion(try await ours.changes())
            do {
                real.changes.formUnion(try await theirs.changes())
            } catch {
                // Some messages crash ceph-mon.
                deaths += 1
                try await theirs.startAgain()
                (mine, real) = (Outcome(), Outcome())
                break
            }
            if mine.subtracting(real).isEmpty, mine.changes == real.changes { break }
            try await Task.sleep(for: .milliseconds(50))
            // ceph-mon may be slow. swift-ceph-mon need not match effects that only ceph-mon has.
        } while -began.timeIntervalSinceNow < (mine.subtracting(real).isEmpty ? 2 : 20)
        await clients.mine?.shutDown()
        await clients.real?.shutDown()
        return (mine, real)
    }
}
