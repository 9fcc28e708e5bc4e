import ArgumentParser
import NIOCore
import SystemSupport

/// The options for a command's input data and for the format and destination of its output.
struct InputOutputOptions: ParsableArguments {
    private static let formats = ["plain", "json", "json-pretty", "xml", "xml-pretty", "yaml"]

    @Option(name: [.short, .long], help: "plain, json, json-pretty, xml, xml-pretty, or yaml (orch only).")
    var format = "plain"
    @Option(
        name: [.customShort("i"), .customLong("in-file")],
        help: ArgumentHelp("The command's input data; - is stdin.", valueName: "file"))
    var input: String?
    @Option(
        name: [.customShort("o"), .customLong("out-file")],
        help: ArgumentHelp("Write the command's output to this file.", valueName: "file"))
    var output: String?
    @Option(
        name: [.short, .long],
        help: ArgumentHelp("The interval of polling commands such as iostat.", valueName: "seconds"))
    var period = 1.0

    /// The format to request from the cluster, or nil for plain text.
    var structuredFormat: String? { format == "plain" ? nil : format }

    /// Validates the format and opens the output file.
    func makePrinter() throws -> ReplyPrinter {
        guard Self.formats.contains(format) else {
            throw ValidationError(
                "invalid --format '\(format)': expected one of \(Self.formats.joined(separator: ", "))")
        }
        return try ReplyPrinter(path: output)
    }

    func readInput() throws -> ByteBuffer {
        guard let input else { return ByteBuffer() }
        do throws(SystemError) {
            return ByteBuffer(bytes: try FileSystem.contents(ofArgument: input))
        } catch {
            throw ValidationError("--in-file: \(error)")
        }
    }
}
