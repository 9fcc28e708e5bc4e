import BuildIdentity
import Foundation
import MonitorServices
import TestSupport
import Testing

/// The commands and options that the manual shows: `Fixtures/compatibility/arguments.txt`.
@Suite(.tier(.slow)) struct ArgumentsTests {
    private struct Help: Decodable {
        let command: Command
    }

    private struct Command: Decodable {
        let commandName: String
        let arguments: [Argument]?
        let subcommands: [Command]?
    }

    private struct Argument: Decodable {
        struct Name: Decodable {
            let kind: String
            let name: String
        }

        let kind: String
        let isOptional: Bool
        let names: [Name]?
        let valueName: String?
    }

    @Test func `No program has lost a command or an option, or gained a required argument`() throws {
        let fixture = "\(Fixtures.directory)/compatibility/arguments.txt"
        let old = try String(contentsOfFile: fixture, encoding: .utf8).split(separator: "\n").map(String.init)
        #expect(old.count > 350)
        var new: Set<String> = []
        for program in ["monstore-tool", "monctl", "monsim", "monbench"] {
            let help = try Program.run(Program.built(program), ["--experimental-dump-help"])
            try Self.collect(JSONDecoder().decode(Help.self, from: help.output).command, program, into: &new)
        }
        let help = try Program.run(Program.built("swift-ceph-mon"), ["--help"]).text
        for option in help.matches(of: /(?:^|[^\w-])(--?[a-z][a-z-]*)/) {
            new.insert("swift-ceph-mon \(option.1)")
        }
        // An argument that was required may have become optional.
        let lost = old.filter { !new.contains($0) && !new.contains(Self.withoutNeed($0)) }
        #expect(lost == [])
        let commands = Set(old.map(Self.command))
        let needed = new.filter { $0.hasSuffix(" required") && commands.contains(Self.command($0)) }
        #expect(needed.subtracting(old).sorted() == [])
    }

    @Test(arguments: ["swift-ceph-mon", "monstore-tool", "monctl", "monbench", "monsim"])
    func `a program prints the version and the commit`(program: String) throws {
        let text = try Program.run(Program.built(program), ["--version"]).text
        #expect(text.contains("\(program) \(BuildIdentity.version) (commit "))
        #expect(text.contains(BuildIdentity.description))
    }

    @Test func `the image is labelled with the programs' version`() throws {
        let label = "org.opencontainers.image.version=\(BuildIdentity.version) "
        let file = try String(contentsOf: Repository.root.appending(path: "Dockerfile"), encoding: .utf8)
        #expect(file.contains(label))
    }

    @Test func `monctl recommends the restore that also reads the OSDs`() throws {
        let help = try Program.run(Program.built("monctl"), ["--help"]).text
        #expect(help.contains("monstore-tool recover") && !help.contains("rescue"))
    }

    private static func collect(_ command: Command, _ path: String, into lines: inout Set<String>) {
        for argument in command.arguments ?? [] {
            let need = argument.isOptional ? "" : " required"
            if argument.kind == "positional" {
                lines.insert("\(path) <\(argument.valueName ?? "")>\(need)")
            }
            for name in argument.names ?? [] {
                lines.insert("\(path) \(name.kind == "long" ? "--" : "-")\(name.name)\(need)")
            }
        }
        for subcommand in command.subcommands ?? [] {
            let path = "\(path) \(subcommand.commandName)"
            lines.insert(path)
            collect(subcommand, path, into: &lines)
        }
    }

    private static func withoutNeed(_ line: String) -> String {
        line.hasSuffix(" required") ? String(line.dropLast(9)) : line
    }

    /// The words before the first argument.
    private static func command(_ line: String) -> String {
        line.split(separator: " ").prefix { !$0.hasPrefix("<") && !$0.hasPrefix("-") }.joined(separator: " ")
    }
}
