import ByteText
import CephCluster
import CephEncoding
import Messenger

/// The rules for this host's client. Silence alone is no evidence against it.
extension FaultRules {
    /// The kinds of clients that have no address to use. Others work, so this is no fault.
    var protocolNotes: [String] {
        let inMonMap = cluster.monmap?.mons.flatMap(\.addresses) ?? []
        let listed = host.client.monitors.flatMap(\.addresses)
        let clients: [(EntityAddress.Kind, String)] = [
            (.legacy, "msgr v1 address, which kernel clients need before Linux 5.11, or without ms_mode"),
            (.msgr2, "msgr v2 address, which kernel clients need with ms_mode=crc or secure"),
        ]
        return clients.compactMap { kind, text in
            [("the monmap", inMonMap), ("mon_host", listed)]
                .first { _, addresses in !addresses.isEmpty && !addresses.contains { $0.kind == kind } }
                .map { "\($0.0) has no \(text)" }
        }
    }

    /// Why `ceph` fails on this host although the monitors are not at fault.
    /// - Parameter causes: the findings about the monitors.
    func clientFault(besides causes: [QuorumFinding]) -> QuorumFinding? {
        switch login {
        case .accepted, .imitated, .failed: return nil
        case .misconfigured(let reason): return QuorumFinding(.loginFailed, reason)
        case .denied: return missingCaps("it logs in, but the monitors deny it the command 'status'")
        case .refused: return refusal
        case .unanswered, .untested: return outdatedMonHost
        case .stranded(let addresses):
            // An open port, or a monitor that listens elsewhere, shows that this host's connections are not at fault.
            let open = monitors.compactMap { monitor in monitor.port { $0 == .open } }
            guard isStable, !addresses.contains(where: { open.contains($0.socket) }),
                !causes.contains(where: { $0.cause == .wrongAddress })
            else { return nil }
            return QuorumFinding(
                .loginFailed,
                "\(host.client.name) logs in through mon_host, and then turns to the monmap's addresses, which do not "
                    + "reply: \(addresses.map(\.description).joined(separator: ", "))",
                advice: "let this host connect to those addresses and ports")
        }
    }

    /// A login waits for an election, which is no fault of the client.
    private var isStable: Bool {
        monitors.contains { $0.earlier.status?.isInQuorum == true && $0.isInSameElectionEpoch }
    }

    /// A local member of the quorum whose keys were read. Another store may have outdated keys.
    private var keeperOfKeys: LocalMonitor? {
        monitors.filter(cluster.isInQuorum).compactMap(\.local).first { $0.keys != nil }
    }

    /// A refusal looks the same for all its causes. Only the monitors' store can show that the key is one of them.
    private var refusal: QuorumFinding {
        let name = host.client.name
        guard let offered = host.client.keyring.keys[name] else {
            return QuorumFinding(
                .loginFailed, "the monitors refuse \(name), which has offered no key",
                advice:
                    "check this host's keyring, and that auth_client_required matches the monitors' auth_ options"
            )
        }
        let fact = "the monitors refuse \(host.clientKeyText)"
        guard let keeper = keeperOfKeys else {
            return QuorumFinding(
                .loginFailed, fact,
                advice:
                    "the key may be wrong or lack monitor capabilities: compare it with 'ceph auth get \(name)' on a host "
                    + "on which 'ceph' works. The monitors may also refuse its cipher, or this host's auth_ and ms_ options"
            )
        }
        guard let stored = keeper.keys?[name] else {
            return QuorumFinding(.loginFailed, "\(fact), and the store of mon.\(keeper.name) has no \(name)")
        }
        guard stored.key.secret == offered.key.secret else {
            return QuorumFinding(
                .loginFailed, "\(fact), and the store of mon.\(keeper.name) has a different key",
                advice: "replace it with the key that this command prints: \(asMonitor(keeper)) auth get "
                    + Escape.shellWord("\(name)"))
        }
        if stored.cap(for: "mon")?.isEmpty ?? true {
            return missingCaps("its key is right, but it has no monitor capabilities")
        }
        return QuorumFinding(
            .commandFailed, "\(fact), although the store of mon.\(keeper.name) has that key")
    }

    private func missingCaps(_ fact: String) -> QuorumFinding {
        let name = host.client.name
        var finding = QuorumFinding(.missingCaps, fact, summary: "\(name) \(Cause.missingCaps.text)")
        guard let keeper = keeperOfKeys, let caps = keeper.keys?[name]?.capTexts else { return finding }
        finding.details = caps.map { "caps \($0.service) = \"\($0.text)\"" }
        // Only the operator knows what another client should be allowed to do.
        guard name == AuthEntityName(.client, "admin") else { return finding }
        let all = ["mon", "osd", "mds", "mgr"].map { "\($0) 'allow *'" }.joined(separator: " ")
        finding.ownAdvice =
            "unless it was restricted on purpose, restore its usual capabilities: \(asMonitor(keeper)) auth caps \(name) \(all)"
        return finding
    }

    private func asMonitor(_ monitor: LocalMonitor) -> String {
        "ceph -n mon. -k \(Escape.shellWord("\(monitor.path)/keyring"))"
    }

    private var outdatedMonHost: QuorumFinding? {
        let listed = host.client.monitors.flatMap(\.addresses)
        guard let quorum = cluster.quorum, !listed.isEmpty,
            !monitors.contains(where: { cluster.isInQuorum($0) && $0.shares(listed) })
        else { return nil }
        let own = Set(listed.map { "\($0.socket)" }).sorted().joined(separator: ", ")
        let members = quorum.members.map(\.text).joined(separator: ", ")
        return QuorumFinding(.monHostOutdated, "mon_host has \(own), and the quorum is \(members)")
    }
}
