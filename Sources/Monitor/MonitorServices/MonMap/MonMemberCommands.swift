import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Commands that change the monitors and their addresses.
package struct MonMemberCommands: MonMapCommands {
    let service: MonMapService

    static let commands: [Command<MonMapService>] = [
        write("mon add") { try $0.add($1.arguments) },
        write("mon rm") { try $0.remove($1.arguments) },
        write("mon remove") { try $0.remove($1.arguments) },
        write("mon feature set") { try $0.setFeature($1.arguments) },
        write("mon set-rank") { handler, call in
            let name = try call.arguments.required("name")
            let rank = try call.arguments.requiredInt("rank")
            guard handler.pending.contains(name) else {
                throw CommandError(.noEntry, "mon.\(name) does not exist in monmap")
            }
            handler.pending.setRank(Int(clamping: rank), of: name)
            return .propose(CommandReply())
        },
        write("mon set-addrs") { try $0.setAddresses($1.arguments) },
        write("mon set-weight") { handler, call in
            let name = try call.arguments.required("name")
            let weight = try call.arguments.requiredInt("weight")
            try handler.service.requireMember(name)
            handler.pending.update(name) { $0.weight = UInt16(clamping: weight) }
            return .propose(CommandReply())
        },
        write("mon enable-msgr2") { handler, _ in try handler.enableMsgr2() },
        write("mon set_location") { handler, call in
            let name = try call.arguments.required("name")
            try handler.service.requireMember(name)
            let location = try location(try call.arguments.strings("args"))
            handler.pending.update(name) { $0.crushLocation = location }
            return .propose(CommandReply())
        },
    ]

    /// Parses words such as `datacenter=dc1`; words without `=` are skipped.
    package static func location(_ words: [String]) throws -> CephMap<String, String> {
        var location: CephMap<String, String> = [:]
        for word in words {
            let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            if parts.count == 2, !parts[1].isEmpty { location[String(parts[0])] = String(parts[1]) }
        }
        guard !location.isEmpty else {
            throw CommandError(
                .invalid,
                "We could not parse your input location to anything real; "
                    + "[\(words.joined(separator: ","))] turned into an empty map!")
        }
        return location
    }

    private func add(_ arguments: CommandArguments) throws -> RequestOutcome {
        let name = try arguments.string("name") ?? ""
        let text = try arguments.string("addr") ?? ""
        guard let address = EntityAddress(text, defaultKind: .msgr2) else {
            throw CommandError(.invalid, "addr \(text)does not parse")
        }
        guard !name.isEmpty else { throw CommandError(.invalid, "a monitor needs a name") }
        try Self.requireHost(address)
        let words = try arguments.strings("location")
        let location = words.isEmpty ? [:] : try Self.location(words)
        guard !context.monmap.stretchModeEnabled || !location.isEmpty else {
            throw CommandError(
                .invalid,
                "We are in stretch mode and new monitors must have a location, but could not parse your input"
                    + " location to anything real; [] turned into an empty map!")
        }
        let addresses = Self.addresses(for: address, in: context.monmap)
        if let known = context.monmap.monitors[name] {
            guard known.publicAddresses == addresses else {
                throw CommandError(
                    .exists, "mon.\(name) already exists at address \(known.publicAddresses)")
            }
            return Self.unchanged("mon.\(name) at \(addresses) already exists")
        }
        if let other = addresses.addresses.lazy.compactMap(context.monmap.name(of:)).first {
            throw CommandError(
                .exists, "mon.\(other) already exists at address \(addresses.addresses.last ?? address)")
        }
        try requireFreePorts(addresses.addresses, for: name)
        pending.add(MonInfo(name: name, publicAddresses: addresses, crushLocation: location))
        if context.has(.newMonitorGrace) { pending.update(name) { $0.added = environment.now } }
        guard context.has(.newMonitorGrace), let info = pending.monitors[name] else {
            return .propose(CommandReply(status: "adding mon.\(name) at \(addresses)", text: ""))
        }
        let facts =
            "addrs \(addresses) priority \(info.priority) weight \(info.weight) crush_location"
            + " \(location.inBraces) added \(info.added)"
        return .propose(CommandReply(status: "adding mon.\(name)(\(facts))", text: ""))
    }

    /// Checks that no address is used twice. A monitor with a duplicate address could never start, but would still
    /// count toward the majority.
    private func requireFreePorts(_ addresses: [EntityAddress], for name: String) throws {
        var seen: Set<CephEncoding.SocketAddress> = []
        for address in addresses {
            guard seen.insert(address.socket).inserted else {
                throw CommandError(
                    .invalid, "\(address.socket) is given twice: each protocol needs a port of its own")
            }
            guard let other = pending.name(listeningAt: address.socket), other != name else { continue }
            throw CommandError(
                .exists, "mon.\(other) listens at \(address.socket): mon.\(name) needs another port")
        }
    }

    /// Rejects the wildcard addresses 0.0.0.0 and ::. A peer that connected to them would reach its own host.
    private static func requireHost(_ address: EntityAddress) throws {
        guard address.socket.isBlank else { return }
        throw CommandError(
            .invalid, "\(address) is a wildcard address; specify the address of the monitor's host")
    }

    /// The addresses of a monitor that is given a single one. Without a port, or with the old one, it listens
    /// at the standard ports of both protocols.
    private static func addresses(for given: EntityAddress, in map: MonMap) -> EntityAddressVector {
        var given = given
        given.nonce = 0
        let port = given.socket.port
        guard map.persistentFeatures.contains(.nautilus) else {
            return EntityAddressVector([
                given.with(kind: .legacy, port: port == 0 ? MonitorPort.legacy : port)
            ])
        }
        return port == MonitorPort.legacy ? given.atMonitorPorts : given.asMonitors
    }

    private func remove(_ arguments: CommandArguments) throws -> RequestOutcome {
        let name = try arguments.required("name")
        guard context.monmap.contains(name) else {
            return Self.unchanged("mon.\(name) does not exist or has already been removed")
        }
        guard context.monmap.count > 1 else {
            throw CommandError(.invalid, "error: refusing removal of last monitor \(name)")
        }
        guard !pending.stretchModeEnabled || name != pending.tiebreakerMonitor else {
            throw CommandError(.invalid, "you cannot remove stretch mode's tiebreaker monitor")
        }
        pending.remove(name)
        return .propose(CommandReply())
    }

    private func setFeature(_ arguments: CommandArguments) throws -> RequestOutcome {
        let name = try arguments.required("feature_name")
        // Ceph lists this feature as `elector-pinging`, but sets it only as `feature-pinging`.
        guard let feature = MonFeatures(name: name == "feature-pinging" ? "elector-pinging" : name) else {
            throw CommandError(
                .noEntry, "unknown feature '\(name)'" + UnsupportedRelease.advice(ifNamed: name))
        }
        // 20.2 leaves the type's name out.
        let shown = context.release >= .tentacle ? feature.listed() : "\(feature)"
        guard try arguments.bool("yes_i_really_mean_it") else {
            throw CommandError(
                .operationNotPermitted,
                "please specify '--yes-i-really-mean-it' if you really, **really** want to set feature"
                    + " '\(shown)' in the monmap.")
        }
        if !pending.requiredFeatures.contains(feature) { try checkPointRelease(feature) }
        if case let release = feature.impliedRelease, release > context.release,
            release <= context.quorum.terms.newestRelease,
            !pending.requiredFeatures.contains(feature)
        {
            return try raiseRelease(to: release, "setting feature '\(shown)'")
        }
        guard context.quorum.terms.monFeatures.contains(feature) else {
            throw CommandError(
                .invalid,
                "current quorum does not support feature '\(feature)'; supported features: "
                    + "\(context.quorum.terms.monFeatures)")
        }
        let status = "setting feature '\(shown)'"
        guard !context.monmap.persistentFeatures.contains(feature) else {
            let reason = context.release >= .reef ? " feature '\(shown)' already set on monmap" : ""
            return Self.unchanged(status + reason)
        }
        pending.persistentFeatures.insert(feature)
        return .propose(CommandReply(status: status, text: ""))
    }

    /// A feature of a point release never raises the cluster's release, and locks out every ceph-mon that lacks it.
    private func checkPointRelease(_ feature: MonFeatures) throws {
        guard MonFeatures.ofPointReleases.contains(feature) else { return }
        let first: CephRelease = feature == .cephxAES256K ? .squid : .tentacle
        guard context.release >= first else {
            throw CommandError(
                .invalid,
                "feature \(feature.listed()) needs release \(first), but the cluster is at \(context.release); first run 'ceph mon feature set \(first) --yes-i-really-mean-it', which cannot be undone"
            )
        }
        try requireAllMonitors(for: feature.listed())
    }

    /// Raises the release of a cluster whose monitors all run swift-ceph-mon, which supports every release. A cluster
    /// that includes a ceph-mon follows that monitor's release automatically.
    private func raiseRelease(to release: CephRelease, _ status: String) throws -> RequestOutcome {
        try requireAllMonitors(for: release.name)
        pending.minMonRelease = release
        pending.persistentFeatures.formUnion(MonFeatures.supported(by: release).subtracting(.ofPointReleases))
        return .propose(CommandReply(status: status, text: ""))
    }

    private func requireAllMonitors(for feature: String) throws {
        let absent = context.monmap.ranks.filter { !context.quorum.names(in: context.monmap).contains($0) }
        guard absent.isEmpty else {
            throw CommandError(
                .operationNotPermitted,
                "mon.\(absent.joined(separator: ", mon.")) not in quorum: cannot verify support for"
                    + " \(feature). Start it, or remove it with 'ceph mon rm'")
        }
    }

    private func setAddresses(_ arguments: CommandArguments) throws -> RequestOutcome {
        let name = try arguments.required("name")
        let text = try arguments.required("addrs")
        try service.requireMember(name)
        guard let given = EntityAddressVector(text, defaultKind: .msgr2) else {
            throw CommandError(.invalid, "failed to parse addrs '\(text)'")
        }
        let addresses = given.addresses.map { address in
            // Peers compare addresses, and would never match one that names no protocol.
            var address = address.kind == .any ? address.with(kind: .msgr2) : address
            address.nonce = 0
            return address
        }
        for address in addresses {
            try Self.requireHost(address)
            guard address.socket.port != 0 else {
                throw CommandError(.invalid, "monitor must bind to a non-zero port, not \(address)")
            }
            if let other = pending.name(of: address), other != name {
                throw CommandError(.exists, "mon.\(other) already exists at address \(address)")
            }
        }
        try requireFreePorts(addresses, for: name)
        pending.setAddresses(EntityAddressVector(addresses), of: name)
        return .propose(CommandReply())
    }

    private func enableMsgr2() throws -> RequestOutcome {
        guard context.monmap.requiredFeatures.contains(.nautilus) else {
            throw CommandError(.accessDenied, "all monitors must be running nautilus to enable v2")
        }
        var changed: [(name: String, addresses: EntityAddressVector)] = []
        for (name, info) in pending.monitors {
            guard info.publicAddresses.addresses.count == 1, let old = info.publicAddresses.legacy,
                old.socket.port == MonitorPort.legacy
            else { continue }
            let new = old.with(kind: .msgr2, port: MonitorPort.msgr2)
            try requireFreePorts([new], for: name)
            changed.append((name, EntityAddressVector([new, old])))
        }
        for (name, addresses) in changed { pending.setAddresses(addresses, of: name) }
        guard changed.isEmpty else { return .propose(CommandReply()) }
        return Self.unchanged(context.release >= .reef ? "all monitors have already enabled msrg2" : "")
    }
}
