import CephCluster
import CephCommon
import CephEncoding
import NIOCore

/// A file of commands, one to a line, as an operator would paste them into a shell.
enum PlanScript {
    /// The size limit in bytes. A file of this size has about 300,000 commands.
    static let largest = 16 << 20

    /// - Throws: an error that names the line.
    static func commands(in bytes: [UInt8]) throws(PlanError) -> [PlannedCommand] {
        var commands: [PlannedCommand] = []
        let script = try ShellLines.split(String(cephBytes: SavedText.utf8(bytes)))
        // A comment concerns all commands of its line.
        let comments = Dictionary(
            script.compactMap { line in PlanComment(of: line).map { (line.number, $0) } }
        ) { $1 }
        for line in withoutWaitLoops(script) {
            do {
                commands += try steps(line, comment: comments[line.number])
            } catch {
                throw PlanError(usage: "line \(line.number): \(error)")
            }
        }
        return commands
    }

    /// Removes the name of the program, which users keep when they paste a command.
    static func withoutProgram(_ words: [String]) -> [String] {
        var rest = words.dropFirst(words.first == "sudo" ? 1 : 0)
        if rest.first?.hasSuffix("cephadm") == true, rest.dropFirst().first == "shell" {
            rest = rest.dropFirst(2)
            if rest.first != "ceph" { rest = rest.drop { $0 != "--" }.dropFirst() }
        }
        let program = rest.first?.split(separator: "/").last
        return program == "ceph" || program == "monctl" ? Array(rest.dropFirst()) : words
    }

    /// Removes the options with which `ceph` finds a cluster and authenticates. The plan has its own cluster.
    static func withoutClientOptions(_ words: [String]) throws(PlanError) -> [String] {
        let end = words.firstIndex(of: "--") ?? words.endIndex
        var options = OptionReader(Array(words[..<end]))
        let names: Set = [
            "-c", "--conf", "--cluster", "--id", "--user", "-n", "--name", "-k", "--keyring", "--key",
            "--keyfile", "-m",
            "--mon-host", "--mon_host", "--connect-timeout",
        ]
        while let option = options.next(among: names) {
            let value = try options.value(of: option)
            // Commands have parameters with these names too, as in `osd metadata --id 3`.
            let isParameter =
                option == "--key" || option == "--name" && AuthEntityName(value) == nil
                || option == "--id" && Int(value.split(separator: ".").last ?? "") != nil
            if isParameter, !options.words.isEmpty { options.keep(option, value) }
        }
        return options.words + words[end...]
    }

    /// A comment such as `# plan: fail host h3` is an event. It stands for the rest of its line, if that cannot be planned.
    private static func steps(_ line: ShellLines.Line, comment: PlanComment?) throws(PlanError)
        -> [PlannedCommand]
    {
        let event = try PlanEvent(comment?.words ?? [])
        let isAcknowledged = comment?.isAcknowledgement ?? false
        var steps: [PlannedCommand] = []
        if !line.words.isEmpty {
            var step = try command(line)
            (step.isDescribedByEvent, step.isAcknowledged) = (event != nil, isAcknowledged)
            steps.append(step)
        }
        if let comment, !line.comment.isEmpty, !isAcknowledged {
            steps.append(
                PlannedCommand(event.map { .event($0) } ?? .unknownEvent, comment.words, line: line.number))
        }
        return steps
    }

    private static let idlePrograms = ["sleep", "wait", "echo", "set"]

    /// Reduces each loop that only sleeps until a command succeeds to that command.
    private static func withoutWaitLoops(_ script: [ShellLines.Line]) -> [ShellLines.Line] {
        var lines = script
        for (start, line) in script.enumerated() {
            guard let keywords = [["until"], ["while", "!"]].first(where: { line.words.starts(with: $0) })
            else { continue }
            let body = script[(start + 1)...].prefix {
                !$0.needsShell && ($0.words.first { $0 != "do" }.map(idlePrograms.contains) ?? true)
            }
            guard script.dropFirst(body.endIndex).first?.words == ["done"] else { continue }
            lines[start].words.removeFirst(keywords.count)
            for index in (start + 1)...body.endIndex { lines[index].words = [] }
        }
        return lines
    }

    private static func command(_ line: ShellLines.Line) throws(PlanError) -> PlannedCommand {
        let isBare = withoutProgram(line.words) == line.words
        if line.needsShell { return PlannedCommand(.shell, line.words, line: line.number) }
        if line.words == ["wait", "until", "clean"] {
            return PlannedCommand(.event(.waitUntilClean), line.words, line: line.number)
        }
        if idlePrograms.contains(line.words.first ?? "") {
            return PlannedCommand(.idle, line.words, line: line.number)
        }
        // The options of other programs must not be read as those of `ceph`.
        if isBare, let first = line.words.first, !first.hasPrefix("-"),
            !CommandTable.all[.newest].contains(where: { $0.signature.hasPrefix(first) })
        {
            return PlannedCommand(.bare, line.words, line: line.number)
        }
        var options = OptionReader(try withoutClientOptions(withoutProgram(line.words)))
        var input = ByteBuffer()
        while let option = options.next(among: ["-i", "--in-file", "-o", "--out-file", "-f", "--format"]) {
            let value = try options.value(of: option)
            // The other options only concern the command's output.
            guard option == "-i" || option == "--in-file" else { continue }
            guard value != "-" else {
                throw PlanError(usage: "'\(option) -' reads stdin; name a file instead")
            }
            input = ByteBuffer(bytes: try PlannedCommand.contents(of: value))
        }
        guard !options.words.isEmpty else { throw PlanError(usage: "missing command") }
        let words =
            [["-s"], ["--status"], ["-w"], ["--watch"]].contains(options.words) ? ["status"] : options.words
        return PlannedCommand(words, input: input, line: line.number)
    }
}
