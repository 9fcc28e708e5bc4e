import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import Foundation
import Messenger
import MonitorHarness
import NIOCore
import TestSupport
import Testing

/// Sends every message type from every kind of sender, over both protocols, to swift-ceph-mon and ceph-mon.
/// No sender may be allowed more by swift-ceph-mon.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct AccessMatrixTests {

    private static let profiles: [(entity: AuthEntityName, caps: String)] = [
        (AuthEntityName(.client, "crash"), "allow profile crash"),
        (AuthEntityName(.client, "bootstrap-osd"), "allow profile bootstrap-osd"),
        (AuthEntityName(.client, "rbd"), "profile rbd"), (AuthEntityName(.client, "r"), "allow r"),
        (AuthEntityName(.client, "rw"), "allow rw"), (AuthEntityName(.osd, "0"), "allow profile osd"),
        (AuthEntityName(.mds, "a"), "allow profile mds"), (AuthEntityName(.mgr, "x"), "allow profile mgr"),
        (AuthEntityName(.client, "all"), "allow *"),
    ]

    private static let messages =
        MessageSeeds.table.map { AccessMessage($0) }
        + [#"{"prefix":"status"}"#, #"{"prefix":"config-key set","key":"x","val":"v"}"#].map {
            AccessMessage(command: $0)
        }

    private struct Sender {
        let description: String
        let identity: DirectClient.Identity
    }

    private static func senders(_ matrix: AccessMatrix) async throws -> [Sender] {
        let wrong = try KeyRing(text: "[mon.]\n\tkey = AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==\n")
        let (admin, monitor) = (AuthEntityName(.client, "admin"), AuthEntityName(.mon))
        var all = [
            Sender(description: "no key", identity: .init(entity: admin, says: .client)),
            Sender(
                description: "a wrong key of the monitors",
                identity: .init(entity: monitor, keyring: wrong, says: .client)),
            Sender(
                description: "a monitor with a wrong key",
                identity: .init(entity: monitor, keyring: wrong, says: .mon)),
        ]
        for (entity, caps) in profiles {
            let keyring = try await matrix.key(entity, caps)
            all.append(
                Sender(
                    description: caps, identity: .init(entity: entity, keyring: keyring, says: entity.type)))
            guard caps == "allow *" else { continue }
            all.append(
                Sender(
                    description: "allow *, which says that it is a monitor",
                    identity: .init(entity: entity, keyring: keyring, says: .mon)))
        }
        return all
    }

    @Test func `No sender is allowed more by swift-ceph-mon than by ceph-mon`() async throws {
        let matrix = try await AccessMatrix()
        let began = Date()
        var (count, less) = (0, 0)
        for (number, sender) in try await Self.senders(matrix).enumerated() {
            // A daemon's boot message causes delayed changes, so changes are compared per sender.
            var (changed, changedAtCeph): ([String: String], Set<String>) = ([:], [])
            for isV1 in [false, true] where isV1 || sender.identity.keyring != nil {
                for (index, message) in Self.messages.enumerated() {
                    guard Tier.current == .all || (index + number) % 13 == 0 else { continue }
                    let (ours, theirs) = try await matrix.compare(message, sender.identity, isV1: isV1)
                    let what = "\(message) of \(sender.description) over msgr v\(isV1 ? 1 : 2)"
                    let more = ours.subtracting(theirs)
                    #expect(more.answers.isEmpty, "\(what): ours \(ours), Ceph's \(theirs)")
                    for service in more.changes { changed[service] = what }
                    changedAtCeph.formUnion(theirs.changes)
                    count += 1
                    guard !theirs.subtracting(ours).isEmpty else { continue }
                    less += 1
                    if Tier.current == .all {
                        print("less from ours: \(what): ours \(ours), Ceph's \(theirs)")
                    }
                }
            }
            let more = changed.filter { !changedAtCeph.contains($0.key) }
            #expect(more.isEmpty, "changed here only")
        }
        print(
            "\(count) cases in \(Int(-began.timeIntervalSinceNow)) s; \(less) with less from ours, "
                + "\(matrix.deaths) that ended Ceph's")
        await matrix.shutDown()
    }
}
