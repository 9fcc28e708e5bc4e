import CephCommands
import CephPlacement

/// The recipient of a command that goes to specific daemons instead of the quorum: `tell osd.0 …`, `pg 1.0 query`.
package enum TellTarget: Hashable {
    /// A name or a rank; `*` for all.
    case monitor(String)
    /// A number; `*` for all.
    case osd(String)
    /// A name, a global id, `RANK` or `FILESYSTEM:RANK`; `*` for all.
    case mds(String)
    /// A name; nil for the active one.
    case manager(String?)
    /// The primary OSD of a PG.
    case pg(PGID)

    /// - Returns: nil for a command that any monitor can handle.
    /// - Throws: ``CommandError`` for a `tell` without a valid target and a command.
    package init?(command words: [String]) throws {
        if words.first == "pg", words.count > 1, let pg = PGID(words[1]) {
            self = .pg(pg)
            return
        }
        guard words.first == "tell" else { return nil }
        guard words.count > 2 else {
            throw CommandError(
                .invalid,
                "expected 'tell DAEMON COMMAND', as in 'monctl tell osd.0 version'; "
                    + "'tell DAEMON help' lists a daemon's commands")
        }
        if let pg = PGID(words[1]) {
            self = .pg(pg)
            return
        }
        let parts = words[1].split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
            .map(String.init)
        switch (parts[0], parts.count > 1 ? parts[1] : nil) {
        case ("mon", nil), ("mon", ""): return nil
        case ("mon", let id?): self = .monitor(id)
        case ("mgr", let id): self = .manager(id == "" ? nil : id)
        case ("osd", let id?) where id == "*" || Int32(id) != nil: self = .osd(id)
        case ("mds", let id?) where id != "": self = .mds(id)
        default:
            throw CommandError(
                .invalid,
                "invalid target '\(words[1])': expected mon.ID, osd.NUMBER, mds.ID, mgr, a PG such as 1.0, "
                    + "or all daemons of one type, such as 'osd.*'")
        }
    }
}
