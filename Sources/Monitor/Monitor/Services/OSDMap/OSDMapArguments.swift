import CephEncoding
import CephTypes
import NIOCore

// Arguments that many commands share.

extension OSDMapService {
    /// The OSD number in an argument of type `CephOsdName`; nil if absent.
    static func osd(_ call: CommandCall, _ name: String = "id") throws -> Int32? {
        try call.arguments.int(name).map { Int32(clamping: $0) }
    }

    static func requiredOSD(_ call: CommandCall, _ name: String = "id") throws -> Int32 {
        guard let osd = try osd(call, name) else { throw CommandError(.invalid, "no osd id specified") }
        return osd
    }

    /// The OSD numbers in an argument that takes several.
    static func osds(_ call: CommandCall, _ name: String = "id") throws -> [Int32] {
        guard let numbers = try call.arguments.ints(name) else {
            throw CommandError(.invalid, "unable to parse '\(name)' value(s) ''")
        }
        return numbers.map { Int32(clamping: $0) }
    }

    /// `osd.3` or `3`, as `osd out` and the like accept it (`parse_osd_id`).
    static func parseOSD(_ text: String) -> Result<Int32, ParsedOSDError> {
        let digits = text.hasPrefix("osd.") ? String(text.dropFirst(4)) : text
        let number: Int64
        do {
            number = try CephNumberText.integer(digits)
        } catch {
            return .failure(ParsedOSDError(words: error.description, code: -1))
        }
        guard number >= 0, let osd = Int32(exactly: number) else {
            return .failure(ParsedOSDError(words: "expected numerical value, got: \(digits)", code: -22))
        }
        guard osd <= 0xffff else {
            return .failure(ParsedOSDError(words: "osd id \(osd) is too large", code: -34))
        }
        return .success(osd)
    }

    struct ParsedOSDError: Error {
        let words: String
        let code: Int32
    }

    static func pg(_ call: CommandCall) throws -> PGID {
        let text = try call.arguments.required("pgid")
        guard let pg = PGID(text) else { throw CommandError(.invalid, "invalid pgid '\(text)'") }
        return pg
    }

    /// A pool that must exist.
    func pool(
        _ call: CommandCall, _ argument: String = "pool", words: String = "unrecognized pool"
    ) throws -> (number: Int64, pool: PGPool, name: String) {
        // Since 18, a missing name is treated as an empty one.
        let name =
            try call.level >= .reef
            ? call.arguments.string(argument) ?? "" : call.arguments.required(argument)
        guard let number = map.pool(named: name), let pool = map.pools[number] else {
            throw CommandError(.noEntry, "\(words) '\(name)'")
        }
        return (number, pool, name)
    }

    func poolName(_ number: Int64) -> String { map.poolNames[number] ?? "<unknown>" }

    /// The map of the epoch that a command names, or the present one.
    func shownMap(_ call: CommandCall) throws -> OSDMap {
        let epoch = try call.arguments.int("epoch") ?? Int64(map.epoch)
        return epoch == Int64(map.epoch) && epoch > 0 ? map : try chosenMap(call).map
    }

    /// The map of the epoch that a command names, with its bytes; the present one if it names none.
    func chosenMap(_ call: CommandCall) throws -> (map: OSDMap, bytes: ByteBuffer) {
        let epoch = try call.arguments.int("epoch") ?? Int64(map.epoch)
        guard let version = UInt64(exactly: epoch), let bytes = try fullMap(version) else {
            throw CommandError(.noEntry, "there is no map for epoch \(UInt32(truncatingIfNeeded: epoch))")
        }
        return (version == UInt64(map.epoch) ? map : try OSDMap.decode(from: bytes), bytes)
    }
}

extension CommandReply {
    /// The output as Ceph appends a stream to a buffer: each line with a line break, empty lines left out
    /// (`bufferlist::append(istream&)`).
    consuming func byLines() -> CommandReply {
        // Move the buffer, so that megabytes of output are not copied to add a line break.
        let text = output
        output = ByteBuffer()
        output = CephFormatter.streamed(consume text)
        return self
    }
}

extension CommandCall {
    /// Applies ``CommandReply/byLines()`` to plain text only.
    func byLinesIfPlain(_ reply: CommandReply) -> CommandReply { style == nil ? reply.byLines() : reply }

    /// `--yes-i-really-mean-it`
    func isSure() throws -> Bool { try arguments.bool("yes_i_really_mean_it") }
}

extension RequestOutcome {
    /// Replies with a status text and changes nothing.
    static func say(_ status: String) -> RequestOutcome { .reply(CommandReply(status: status)) }
    /// Proposes the pending change, and replies with the status text after the commit.
    static func propose(_ status: String) -> RequestOutcome { .propose(CommandReply(status: status)) }
}
