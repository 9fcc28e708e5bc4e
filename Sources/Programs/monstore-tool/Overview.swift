import ArgumentParser
import Consensus

/// The program's top-level help: one screen by default, and every command with `--all`.
enum Overview {
    /// Returns the help that the arguments request, or nil if they request something else.
    static func text(for arguments: [String]) -> String? {
        let words = arguments.filter { !["help", "--help", "-h"].contains($0) }
        if words.isEmpty { return short }
        return words == ["--all"] && arguments.count > 1 ? MonstoreTool.helpMessage() : nil
    }

    private static let short = """
        USAGE: monstore-tool PATH COMMAND [ARGUMENTS] [-f json] [-o FILE]
        PATH is a Ceph monitor's data directory, such as /var/lib/ceph/mon/ceph-a.

        READ A STORE (even of a running monitor), A BACKUP OR AN ARCHIVE:
          check       Find corruption, and show how to fix it.
          summary     Show the cluster, the last write and the space usage.
          ask         Run a read-only 'ceph' command, as in 'ask osd tree'.
          history     List the cluster's changes; 'blame' shows who made one.
          get         Print a map, or the value of a key.
          dump-keys   List all keys, or those of a prefix; 'dump' adds their values.
          dump-paxos  Print the transaction of each Paxos version; try --decode.

        FIX OR CHANGE A STOPPED MONITOR:
          repair      Use when 'check' finds errors in one store: writes a fixed copy.
          recover     Use when no quorum can form: rebuilds from stores, backups, OSDs.
          monmap      Show the monmap, or add, move and remove monitors.
          compact     Reclaim the space of overwritten and deleted values.
          convert     Convert between LevelDB and RocksDB.

        'monstore-tool help COMMAND' describes a command. 'monstore-tool help --all'
        lists all commands, with those of ceph-monstore-tool and ceph-kvstore-tool.
        """
}
