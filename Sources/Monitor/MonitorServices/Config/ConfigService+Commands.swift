import CephCluster
import CephCommands
import CephEncoding
import NIOCore

extension ConfigService {
    static let configCommands: [Command<ConfigService>] =
        [
            .write("config set", set),
            .write("config rm", remove),
            .write("config assimilate-conf", assimilate),
            .write("config reset", reset),
        ] + readCommands

    /// Proposes the pending options, unless they change nothing.
    private static func finish(_ service: ConfigService, _ reply: CommandReply) -> RequestOutcome {
        guard service.reducePending() else { return .reply(reply) }
        service.proposeWithKeys()
        return .propose(reply, now: true)
    }

    /// Sets or removes an option in the pending state.
    private func change(_ key: String, to value: ByteBuffer?) throws {
        // The key/value service already has the earlier change, and `reducePending` could not take it back.
        if pending.contains(key) { try waitForDueProposal() }
        pending[key] = .some(value)
    }

    /// The key of an option for `who`.
    private static func key(_ call: CommandCall, _ name: String) throws -> String {
        var who = try call.arguments.string("who") ?? ""
        if call.release >= .tentacle {
            who = who.split(separator: "/", omittingEmptySubsequences: false).map { part in
                let start = part.drop(while: \.isCephSpace)
                return String(start.reversed().drop(while: \.isCephSpace).reversed())
            }.joined(separator: "/")
        }
        guard let (section, mask) = OptionMask.parse(who) else {
            throw CommandError(.invalid, "unrecognized config target '\(who)'")
        }
        let scope = mask.description
        return (section.isEmpty ? "global" : section) + "/" + (scope.isEmpty ? "" : scope + "/") + name
    }

    private static let set: @Sendable (ConfigService, CommandCall) throws -> RequestOutcome = {
        service, call in
        try service.keys.mustBeWriteable()
        let name = MonitorOptions.normalized(try call.arguments.string("name") ?? "")
        var value = try call.arguments.string("value") ?? ""
        if try !call.arguments.bool("force") { value = try service.check(value, for: name) }
        try service.change(try key(call, name), to: ByteBuffer(bytes: value.cephBytes))
        let who = try call.arguments.string("who") ?? ""
        return finish(service, CommandReply(status: service.warning(about: name, for: who)))
    }

    /// A warning that an option set for the monitors has no effect on them; empty if no warning applies.
    private func warning(about name: String, for who: String) -> String {
        guard let option = option(named: name), option.isUnusedByMonitor,
            who == "mon" || who.hasPrefix("mon.") || option.services == ["mon"]
        else { return "" }
        return "\(name) is stored, and has no effect on this monitor: swift-ceph-mon doesn't use it"
    }

    /// - Returns: the value in the format in which it is stored.
    private func check(_ value: String, for name: String) throws -> String {
        guard let option = option(named: name) else {
            throw CommandError(.invalid, "unrecognized config option '\(name)'")
        }
        let text: String
        do throws(ConfigValueError) {
            text = try option.parse(value).description
        } catch {
            throw CommandError(
                ErrorNumber(rawValue: error.code) ?? .invalid, "error parsing value: \(error.description)")
        }
        guard !option.isNotForMonitor else { throw Self.isSpecial(name) }
        return text
    }

    static func isSpecial(_ name: String) -> CommandError {
        CommandError(.invalid, "\(name) is special and cannot be stored by the mon")
    }

    private static let remove: @Sendable (ConfigService, CommandCall) throws -> RequestOutcome = {
        service, call in
        try service.keys.mustBeWriteable()
        let name = MonitorOptions.normalized(try call.arguments.string("name") ?? "")
        try service.change(try key(call, name), to: nil)
        return finish(service, CommandReply())
    }

    private static let reset: @Sendable (ConfigService, CommandCall) throws -> RequestOutcome = {
        service, call in
        try service.keys.mustBeWriteable()
        // This command and the next compare with the committed options, so earlier changes must be committed.
        try service.waitForDueProposal()
        let target = try call.arguments.int("num") ?? -1
        guard target >= 0, target <= Int64(clamping: service.lastCommitted) else {
            throw CommandError(
                .invalid,
                "must specify a valid historical version to revert to; see 'ceph config log' for a list of "
                    + "avialable configuration historical versions")
        }
        // Undo the changes from the newest back to the one after the target; the oldest previous value wins.
        for version in (UInt64(target)..<service.lastCommitted).reversed() {
            for (key, change) in try service.changeSet(version + 1).changes {
                if let previous = change.previous {
                    service.pending[key] = .some(ByteBuffer(bytes: previous.cephBytes))
                } else if change.new != nil {
                    service.pending[key] = .some(nil)
                }
            }
        }
        // Without a proposal, the description would remain for the next change.
        if service.reducePending() { service.pendingDescription = "reset to \(target)" }
        return finish(service, CommandReply())
    }

    private static let assimilate: @Sendable (ConfigService, CommandCall) throws -> RequestOutcome = {
        service, call in
        try service.keys.mustBeWriteable()
        try service.waitForDueProposal()
        let file: ConfigFile
        do throws(ConfigFileError) {
            // Unlike Ceph, this accepts a last line without a newline.
            let text = call.input.readableBytesView
            file = try ConfigFile(bytes: Array(text) + (text.last ?? 0x0a == 0x0a ? [] : [0x0a]))
        } catch {
            throw CommandError(.invalid, error.description)
        }
        var reply = CommandReply()
        for (section, values) in file.sections {
            var left = ""
            for (name, text) in values where !name.isEmpty {
                guard let option = service.assimilable(name) else {
                    left += "\t\(name) = \(text)\n"
                    continue
                }
                reply.code = 0
                do throws(ConfigValueError) {
                    let value = try option.parse(text).description
                    if service.assimilate(value, of: option, in: section) { continue }
                } catch {
                    // If nothing is changed, the last parse error becomes the reply's code.
                    reply.code = -error.code
                }
                left += "\t\(name) = \(text)\n"
            }
            if !left.isEmpty { reply.output.writeBytes("\n[\(section)]\n\(left)".cephBytes) }
        }
        if service.pending.isEmpty { return .reply(reply) }
        reply.code = 0
        return finish(service, reply)
    }

    /// An option whose value may be imported from a file.
    private func assimilable(_ name: String) -> ConfigOption? {
        option(named: name).flatMap { $0.flags.isDisjoint(with: [.noMonUpdate, .clusterCreate]) ? $0 : nil }
    }

    /// Imports one value from a file, unless a different value is already set.
    /// - Returns: whether the configuration has it now.
    private func assimilate(_ value: String, of option: ConfigOption, in section: String) -> Bool {
        let existing = map.section(named: section)?.options.first { $0.option.name == option.name }
        if let existing { return existing.rawValue == value }
        pending["\(section)/\(option.name)"] = .some(ByteBuffer(bytes: value.cephBytes))
        return true
    }
}
