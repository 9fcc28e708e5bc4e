import Foundation
import TestSupport
import Testing

/// Runs every command that asks for confirmation, with each stream a terminal, a pipe or closed.
@Suite(.tier(.slow), .serialized) struct ConsentTests {
    enum Command: CaseIterable {
        case recover, rescue, undelete, monmap, undoMonmap, convert, rebuild, repair
    }

    private static let fsid = "062ada58-4365-4029-9b20-10746b4db03b"
    private let staged: StagedOSDs
    private var base: String { staged.directory.path }

    init() throws { staged = try StagedOSDs() }

    /// Prepares the store `old`.
    /// - Returns: the command's words, and a path that exists only once the command has acted.
    private func prepare(_ command: Command) throws -> (words: String, result: String) {
        switch command {
        case .recover:
            return (
                "recover work/mon --root nowhere --into work/new --members a --no-start --without-newer-maps --ssh false",
                "new"
            )
        case .rescue:
            try Tool.run(staged.old, "set", "osdmap", "last_committed", "ver", "21", "--no-undo")
            return ("work/new rescue --old work/mon --members a", "new")
        case .undelete:
            try staged.install(
                "ceph", "#!/bin/sh\nif [ $1 = fsid ]; then echo \(Self.fsid); else touch work/ran; fi")
            try Tool.run(staged.old, "rm", "mon_config_key", "notes/second", "--no-undo")
            return ("work/mon undelete config-key notes/second --from \(SmallStore.path) --run", "ran")
        case .monmap:
            try Tool.run(staged.old, "monmap", "--add", "b=10.0.0.2", "--add", "c=10.0.0.3")
            try FileManager.default.removeItem(atPath: "\(staged.old)/store.db.before-monmap-1")
            return ("work/mon monmap --only a", "mon/store.db.before-monmap-1")
        case .undoMonmap:
            try Tool.run(staged.old, "monmap", "--add", "b=10.0.0.2")
            try Tool.run(staged.old, "set", "osdmap", "last_committed", "ver", "21", "--no-undo")
            return ("work/mon monmap --undo", "mon/store.db.before-undo-1")
        case .convert, .rebuild, .repair:
            let osd = try staged.makeOSD(0, epoch: 20, in: "ceph/osd")
            try Self.fsid.write(toFile: "\(osd)/ceph_fsid", atomically: true, encoding: .utf8)
            try staged.truncate(staged.old, to: 19)
            if command == .convert {
                return ("work/mon convert --to rocksdb --into work/new", "new")
            }
            if command == .repair {
                try "".write(toFile: "\(staged.old)/external_log_to", atomically: true, encoding: .utf8)
                return ("work/mon repair", "none")
            }
            for prefix in ["paxos", "monmap", "auth"] {
                try Tool.run(staged.old, "rm-prefix", prefix, "--no-undo")
            }
            return ("work/mon rebuild --monmap map", "mon/undo-1.trace")
        }
    }

    private func run(_ words: String, _ result: String, in session: TerminalSession, typing answer: String)
        throws
        -> (wasAsked: Bool, hasActed: Bool)
    {
        try? FileManager.default.removeItem(atPath: "\(base)/work")
        try FileManager.default.createDirectory(atPath: "\(base)/work", withIntermediateDirectories: true)
        _ = try staged.directory.copy(of: staged.old, as: "work/mon")
        let shown = try session.run("\(base)/bin/tool \(words)", typing: answer)
        // `repair` always writes its copy. It asks before it advises to use that copy.
        let hasActed =
            shown.contains("to use the copy")
            || FileManager.default.fileExists(atPath: "\(base)/work/\(result)")
        return (shown.contains("[y/N]"), hasActed)
    }

    @Test(.enabled(if: geteuid() == 0, "tests that mount need root"), arguments: Command.allCases)
    func `An operator is asked whenever stdin is a terminal, and only listed commands act in a script`(
        command: Command
    ) throws {
        try FileManager.default.createDirectory(atPath: "\(base)/ceph", withIntermediateDirectories: true)
        try Tool.run(staged.old, "get", "monmap", "--out", "\(base)/map")
        // The tool looks for OSDs in /var/lib/ceph.
        try staged.install(
            "tool",
            """
            #!/bin/sh
            cd \(base) && PATH=\(base)/bin:$PATH exec unshare -m \\
              sh -c 'mount --bind ceph /var/lib/ceph && exec "$@"' sh \(Tool.path) "$@"
            """)
        let (words, result) = try prepare(command)
        // All commands share the routine that asks, so the usual run tries stdout and stderr apart for one of them.
        for session in TerminalSession.all
        where Tier.current == .all || command == .undelete || session.output == session.errors {
            let isOperator = session.input == .terminal
            let outcome = try run(words, result, in: session, typing: isOperator ? "n" : "y")
            // Without stdout, a command may fail before it asks, because it cannot show its plan.
            if session.output != .closed {
                #expect(outcome.wasAsked == isOperator, "\(session)")
                #expect(
                    outcome.hasActed == (!isOperator && [.rescue, .monmap].contains(command)), "\(session)")
            } else if isOperator || ![.rescue, .monmap].contains(command) {
                #expect(!outcome.hasActed, "\(session)")
            }
        }
        let logging = TerminalSession(input: .terminal, output: .pipe, errors: .pipe)
        #expect(try run(words, result, in: logging, typing: "y") == (true, true))
    }
}
