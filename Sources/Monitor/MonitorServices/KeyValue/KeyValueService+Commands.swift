import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import NIOCore

extension KeyValueService {
    static let keyValueCommands: [Command<KeyValueService>] = [
        .read("config-key get") { service, call in
            // If no key is given, Ceph looks up the empty key.
            guard let value = try service.storedValue(call.arguments.string("key") ?? "") else {
                throw CommandError(.noEntry, "")
            }
            return CommandReply(output: value)
        },
        write("config-key set", set), write("config-key put", set),
        write("config-key del", erase), write("config-key rm", erase),
        .read("config-key exists") { service, call in
            let key = try call.arguments.string("key") ?? ""
            guard try service.storedValue(key) != nil else {
                throw CommandError(.noEntry, "key '\(key)' doesn't exist")
            }
            return CommandReply(status: "key '\(key)' exists")
        },
        .reading("config-key list") { service, call in try service.list(call) },
        .reading("config-key ls") { service, call in try service.list(call) },
        .reading("config-key dump") { service, call in
            let prefix = try call.arguments.string("key") ?? ""
            return try KeyScan(of: service.store, beginningWith: prefix, keepsValues: true)
                .reply(call) { [form = call.form] entries in
                    pretty(form) { StoredKeys.dump(entries, to: &$0) }
                }
        },
    ]

    private func list(_ call: CommandCall) throws -> RequestOutcome {
        try KeyScan(of: store, beginningWith: "", keepsValues: false).reply(call) {
            [form = call.form] entries in
            KeyValueService.pretty(form) { StoredKeys.dumpList(entries.lazy.map(\.key), to: &$0) }
        }
    }

    /// Indented JSON if no format is requested, with a line break at the end.
    private static func pretty(_ form: ReplyFormat, _ body: (inout CephFormatter) -> Void) -> CommandReply {
        var reply = form.formatted(.jsonPretty, body)
        // The indented formats end with a line break already, XML with two.
        let lines = reply.output.readableBytesView
        let end = lines.lastIndex { $0 != UInt8(ascii: "\n") }.map { $0 + 1 } ?? lines.startIndex
        reply.output = ByteBuffer(bytes: lines[..<end])
        reply.output.writeInteger(UInt8(ascii: "\n"))
        return reply
    }

    private static func set(_ service: KeyValueService, _ key: String, _ call: CommandCall) throws
        -> CommandReply
    {
        let value = try call.arguments.string("val").map { ByteBuffer(bytes: $0.cephBytes) } ?? call.input
        let limit = service.context.tunables.longestConfigKey
        guard value.readableBytes <= limit else {
            throw CommandError(
                .fileTooLarge,
                "error: entry size limited to \(limit) bytes. Use 'mon config key max entry size' to manually adjust"
            )
        }
        service.set(key, to: value)
        return CommandReply(status: "set \(key)")
    }

    private static func erase(_ service: KeyValueService, _ key: String, _ call: CommandCall) -> CommandReply
    {
        service.erase(key)
        return CommandReply(status: "key deleted")
    }

    private static func write(
        _ prefix: String,
        _ change: @escaping @Sendable (KeyValueService, String, CommandCall) throws -> CommandReply
    ) -> Command<KeyValueService> {
        .write(prefix) { service, call in
            guard let key = try call.arguments.string("key") else {
                throw CommandError(.invalid, "must specify a key")
            }
            try service.admitChange(of: key)
            return .propose(try change(service, key, call))
        }
    }
}
