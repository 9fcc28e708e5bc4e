import CephEncoding
import CephMessages
import CephTypes

/// The part of the OSD map that a request depends on or changes.
///
/// Handlers validate a request against the committed map. That is sound only if no pending change concerns the same
/// part, so requests with conflicting claims never share a round. A command is exclusive unless it is listed here;
/// the list has the commands that daemons and orchestrators send by the hundred.
enum RoundClaim: Equatable {
    enum Part: Hashable {
        case osd(Int32)
        case crushDevice(Int32)
        case pg(PGID)
        case pool(String)
        case flag(String)
        case address(EntityAddress)
    }

    /// The request conflicts with every other request that has a claim.
    case exclusive
    /// The request conflicts with exclusive requests, and with requests that name one of these parts.
    case parts(Set<Part>)

    /// Returns nil for the messages of running OSDs. Their handlers allow for pending changes, and must not be delayed.
    init?(_ request: Request) {
        if let arguments = request.command?.arguments {
            // A handler refuses arguments that cannot be read here.
            self = (try? Self.parts(of: arguments)).map(Self.parts) ?? .exclusive
            return
        }
        switch request.message.body {
        case is MOSDBoot: self = .parts([.osd(Int32(clamping: request.session.name.number))])
        case is MRemoveSnaps: self = .parts([])
        case let message as MPoolOp:
            let operation = MPoolOp.Op(rawValue: message.op)
            let isSelfManaged = operation == .createUnmanagedSnap || operation == .deleteUnmanagedSnap
            self = isSelfManaged ? .parts([]) : .exclusive
        default: return nil
        }
    }

    /// Returns nil for an exclusive command.
    private static func parts(of arguments: CommandArguments) throws -> Set<Part>? {
        switch arguments.prefix {
        case "osd blocklist", "osd blacklist":
            return EntityAddress(try arguments.required("addr")).map { [.address($0.with(kind: .any))] }
        // These handlers choose a number that no pending OSD has.
        case "osd new", "osd create": return arguments.has("id") ? nil : []
        case "osd down", "osd out", "osd in": return osds(try arguments.strings("ids"), Part.osd)
        case "osd reweight", "osd primary-affinity":
            return try arguments.int("id").map { [.osd(Int32(clamping: $0))] }
        case "osd crush add", "osd crush set", "osd crush create-or-move":
            return try arguments.int("id").map { [.crushDevice(Int32(clamping: $0))] }
        case "osd crush set-device-class": return osds(try arguments.strings("ids"), Part.crushDevice)
        case "osd crush reweight": return osds([try arguments.required("name")], Part.crushDevice)
        case "osd crush weight-set reweight-compat":
            return osds([try arguments.required("item")], Part.crushDevice)
        case "osd pg-upmap", "osd rm-pg-upmap", "osd pg-upmap-items", "osd rm-pg-upmap-items",
            "osd pg-upmap-primary", "osd rm-pg-upmap-primary", "osd pg-temp", "pg repeer":
            return PGID(try arguments.required("pgid")).map { [.pg($0)] }
        case "osd set", "osd unset":
            // Flags such as `noout` have no preconditions.
            let flag = try arguments.required("key")
            return flag.hasPrefix("no") ? [.flag(flag)] : nil
        case "osd pool create":
            // An erasure-coded pool may also create a profile and a rule.
            return try arguments.string("pool_type") == "erasure"
                ? nil : [.pool(try arguments.required("pool"))]
        case "osd pool set":
            guard ["pg_num_actual", "pgp_num_actual"].contains(try arguments.required("var")) else {
                return nil
            }
            return [.pool(try arguments.required("pool"))]
        default: return nil
        }
    }

    /// Returns nil unless every name is that of a single OSD.
    private static func osds(_ names: [String], _ part: (Int32) -> Part) -> Set<Part>? {
        let numbers = names.compactMap { try? OSDName.parse($0).get() }
        return numbers.count == names.count ? Set(numbers.map(part)) : nil
    }
}
