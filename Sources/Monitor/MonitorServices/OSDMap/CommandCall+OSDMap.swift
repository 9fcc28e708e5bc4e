import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// Arguments that many OSD map commands share.
extension CommandCall {
    /// Parses the oldest release that clients may have.
    ///
    /// A cluster knows no release after its own. Clusters before 18.2 are exempt, because a new cluster starts at
    /// 16.2 whatever its clients run.
    func clientRelease(named name: String) throws -> CephRelease {
        guard let release = CephRelease(name: name), release <= self.release || self.release < .reef else {
            throw CommandError(
                .invalid, "version \(name) is not recognized" + UnsupportedRelease.advice(ifNamed: name))
        }
        return release
    }

    /// The OSD number in an argument of type `CephOsdName`; nil if absent.
    func osd(_ name: String = "id") throws -> Int32? {
        try arguments.int(name).map { Int32(clamping: $0) }
    }

    func requiredOSD(_ name: String = "id") throws -> Int32 {
        guard let osd = try osd(name) else { throw CommandError(.invalid, "no osd id specified") }
        return osd
    }

    /// The OSD numbers in an argument that takes several.
    func osds(_ name: String = "id") throws -> [Int32] {
        guard let numbers = try arguments.ints(name) else {
            throw CommandError(.invalid, "unable to parse '\(name)' value(s) ''")
        }
        return numbers.map { Int32(clamping: $0) }
    }

    func pg() throws -> PGID {
        let text = try arguments.required("pgid")
        guard let pg = PGID(text) else { throw CommandError(.invalid, "invalid pgid '\(text)'") }
        return pg
    }

    /// Parses a location such as `host=a root=default`, stopping at the first word in another format (`parse_loc_map`).
    func crushLocation() throws -> CrushMap.Location {
        var location = CrushMap.Location()
        for word in try arguments.strings("args") {
            guard let equals = word.firstIndex(of: "=") else { break }
            let name = String(word[word.index(after: equals)...])
            guard !name.isEmpty else { break }
            location[String(word[..<equals])] = name
        }
        return location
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
    package func isSure() throws -> Bool { try arguments.bool("yes_i_really_mean_it") }
}

extension RequestOutcome {
    /// Replies with a status text and changes nothing.
    static func reply(_ status: String) -> RequestOutcome { .reply(CommandReply(status: status)) }
    /// Proposes the pending change, and replies with the status text after the commit.
    static func propose(_ status: String) -> RequestOutcome { .propose(CommandReply(status: status)) }
}
