import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Commands that change the blocklist, the list of clients that OSDs refuse.
struct BlocklistCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd blocklist") { try $0.changeBlocklist($1) },
        write("osd blacklist") { try $0.changeBlocklist($1) },
        write("osd blocklist clear") { handler, _ in
            handler.clearBlocklist()
        },
        write("osd blacklist clear") { handler, _ in
            handler.clearBlocklist()
        },
    ]

    private func clearBlocklist() -> RequestOutcome {
        draft.clearBlocklist(of: next)
        return .propose(" removed all blocklist entries")
    }

    private func changeBlocklist(_ call: CommandCall) throws -> RequestOutcome {
        let text = try call.arguments.required("addr")
        let isRange = call.arguments.has("range")
        guard try !isRange || call.arguments.string("range") == "range" else {
            throw CommandError(.invalid, "Did you mean to specify \"osd blocklist range\"?")
        }
        let address = try isRange ? range(text) : single(text)
        let operation =
            try call.arguments.string("blocklistop") ?? call.arguments.string("blacklistop") ?? ""
        switch operation {
        case "add":
            let seconds = try call.arguments.float("expire") ?? settings.blocklistExpiry
            return try add(address, isRange: isRange, seconds: seconds)
        case "rm": return remove(address, isRange: isRange)
        default: throw CommandError.plain(.invalid)
        }
    }

    /// The reply states the expiry that is certain, which may be that of an existing entry.
    private func add(_ address: EntityAddress, isRange: Bool, seconds: Double) throws -> RequestOutcome {
        let now = context.latestNow
        let fixed = service.expiries.fixedExpiry(of: address)
        if let fixed, fixed < now {
            // The next leader could remove this entry at once, so a new entry must replace it.
            if next.listedExpiry(of: address) != nil { draft.unblocklist(address, isRange: isRange) }
            throw Retry.whenCommitted
        }
        let requested = now.advanced(by: Duration(seconds: seconds))
        let expiry = service.expiries.expiry(of: address, requested: requested)
        draft.blocklist(address, isRange: isRange, until: expiry)
        let certain = fixed ?? expiry
        let remaining = certain == requested ? seconds : certain.since(now) / .seconds(1)
        return .propose("blocklisting \(address) until \(certain) (\(CephNumber.general(remaining)) sec)")
    }

    private func remove(_ address: EntityAddress, isRange: Bool) -> RequestOutcome {
        let isListed = isRange ? next.rangeBlocklist.contains(address) : next.blocklist.contains(address)
        guard isListed else { return .reply("\(address) isn't blocklisted") }
        draft.unblocklist(address, isRange: isRange)
        return .propose("un-blocklisting \(address)")
    }

    private func single(_ text: String) throws -> EntityAddress {
        guard let address = EntityAddress(text) else {
            throw CommandError(.invalid, "unable to parse address \(text)")
        }
        return service.blocklistForm(of: address)
    }

    /// Parses a range such as `10.0.0.0/8`. The prefix length is stored in the address's nonce.
    private func range(_ text: String) throws -> EntityAddress {
        guard let given = EntityAddress(text, defaultKind: .msgr2) else {
            throw CommandError(.invalid, "unable to parse address \(text)")
        }
        guard given.nonce > 0, given.socket.port == 0 else {
            throw CommandError(
                .invalid, "You specified a range command, but \(given) does not parse as a CIDR range")
        }
        // An older OSD would ignore the range, and keep serving its clients.
        try service.checkClusterFeatures(.rangeBlocklist)
        guard given.nonce <= UInt32(given.socket.host.count * 8) else {
            throw CommandError(.invalid, "Too many bits in range for that protocol!")
        }
        return given.with(kind: .cidr)
    }
}
