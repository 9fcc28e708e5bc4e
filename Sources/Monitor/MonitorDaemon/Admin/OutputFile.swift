import ByteText
import CephCluster
import CephCommands
import CephCommon
import FoundationEssentials
import Glibc
import Monitor
import NIOCore
import SystemPackage
import SystemSupport

/// A file on this host that receives a command's output (`ceph tell --daemon-output-file`), so that large
/// output does not block the connection. The file must not exist yet, for any caller, because this process
/// could otherwise be made to overwrite its own store.
struct OutputFile {
    private let path: String

    /// - Parameter path: `:tmp:` for a name of the monitor's choice (`tmp_file_template`).
    init(_ path: String, for arguments: CommandArguments, options: MonitorOptions) throws {
        let format = try arguments.string("format") ?? ""
        guard format == "json" || format == "json-pretty" else {
            throw CommandError(.invalid, "unsupported format for --output-file")
        }
        var name = (path == ":tmp:" ? Self.template(options) : path).cephCString
        let descriptor =
            path == ":tmp:" ? mkstemp(&name) : open(name, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0o600)
        self.path = String(cephCString: name)
        guard descriptor >= 0 else {
            let reason = Errno.last
            throw CommandError(.input, "cannot create output file \(self.path): \(reason)")
        }
        close(descriptor)
    }

    private static func template(_ options: MonitorOptions) -> String {
        options.expand(options.string(.tmp_file_template))
    }

    /// Writes the command's output to the file.
    /// - Returns: the reply to send instead, which gives the file's path.
    func write(_ answer: CommandReply) -> CommandReply {
        let bytes = answer.output
        do {
            try FileSystem.write(bytes.readableBytesView, to: path, mode: 0o600)
        } catch {
            try? FileSystem.remove(path)
            return CommandReply(code: -ErrorNumber.input.rawValue, status: "output file \(path): \(error)")
        }
        var formatter = CephFormatter(.jsonPretty)
        formatter.object("result") {
            $0.string("path", path)
            $0.int("result", answer.code)
            $0.string("output", "")
            $0.int("len", bytes.readableBytes)
        }
        var reply = answer
        reply.output = formatter.output
        return reply
    }
}
