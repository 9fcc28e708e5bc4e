import CephAuth
import CephEncoding
import CephTypes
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

    func checkedCaps(_ list: [String]) throws -> CephMap<String, ByteBuffer> {
        do throws(CapSyntaxError) {
            let all = monitor.options.bool("mon_auth_validate_all_caps")
            try CapsValidation.validate(list, release: monitor.level, allServices: all)
        } catch {
            throw CommandError(.invalid, "\(error)")
        }
        var caps: CephMap<String, ByteBuffer> = [:]
        for start in stride(from: 0, to: list.count, by: 2) {
            // If a service is named twice, 20.2 keeps the first value, and earlier releases the last.
            if monitor.level >= .tentacle, caps.contains(list[start]) { continue }
            caps[list[start]] = EntityAuth.encodeCap(list[start + 1])
        }
        return caps
    }
}
