import CephAuth
import CephCluster
import CephCommands
import CephEncoding
import NIOCore

/// A family of commands that read or change keys.
protocol AuthCommands: CommandFamily where Service == AuthService {}

/// The parts that the command families share.
extension AuthCommands {
    /// The entity that the command changes.
    func entity(_ call: CommandCall) throws -> AuthEntityName {
        guard let text = try call.arguments.string("entity"), !text.isEmpty else {
            throw CommandError(.invalid, "")
        }
        guard let name = AuthEntityName(text) else { throw CommandError(.invalid, "bad entity name") }
        return name
    }

    /// If a service is named twice, 20.2 keeps the first value, and earlier releases the last.
    /// - Parameter keepsFirst: whether to keep the first value at every release.
    func checkedCaps(_ list: [String], keepsFirst: Bool = false) throws -> CephMap<String, ByteBuffer> {
        let pairs = stride(from: 0, to: list.count, by: 2).map { [list[$0], list[$0 + 1]] }
        var services: Set<String> = []
        let firsts = pairs.filter { services.insert($0[0]).inserted }
        let ignoresRepeats = context.release >= .squid
        do throws(CapSyntaxError) {
            let all = context.options.bool(.mon_auth_validate_all_caps)
            try CapsValidation.validate(
                ignoresRepeats ? firsts.flatMap(\.self) : list, release: context.release, allServices: all)
        } catch {
            throw CommandError(.invalid, "\(error)")
        }
        var caps: CephMap<String, ByteBuffer> = [:]
        for pair in ignoresRepeats || keepsFirst ? firsts : pairs {
            caps[pair[0]] = EntityAuth.encodeCap(pair[1])
        }
        return caps
    }
}
