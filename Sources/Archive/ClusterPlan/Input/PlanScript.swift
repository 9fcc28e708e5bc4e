import CephTypes
import NIOCore

/// A file of commands, one to a line, as an operator would paste them into a shell.
enum PlanScript {
    /// - Throws: an error that names the line.
    static func commands(in bytes: [UInt8]) throws(PlanError) -> [PlannedCommand] {
        var commands: [PlannedCommand] = []
        for line in try ShellLines.split(String(decoding: SavedText.utf8(bytes), as: UTF8.self)) {
            do {
                commands.append(try command(line))
            } catch {
                throw PlanError(usage: "line \(line.number): \(error)")
            }
        }
        return commands
    }

    /// Removes the name of the program, which users keep when they paste a command.
    static func withoutProgram(_ words: [String]) -> [String] {
        let rest = words.dropFirst(words.first == "sudo" ? 1 : 0)
        let program = rest.first?.split(separator: "/").last
        return program == "ceph" || program == "monctl" ? Array(rest.dropFirst()) : words
    }

    private static func command(_ line: ShellLines.Line) throws(PlanError) -> PlannedCommand {
        var options = OptionReader(withoutProgram(line.words))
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
        let words = options.words == ["-s"] || options.words == ["--status"] ? ["status"] : options.words
        return PlannedCommand(words, input: input, line: line.number)
    }
}
