import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import MonitorServices

/// Ceph programs that are newer than any version that swift-ceph-mon was compared with. They may rely on changes to the monitor
/// that it lacks.
package struct UncomparedVersions: MonitorComponent {
    let monitor: Monitor

    /// Arguments that compared managers send, although the command's signature does not have them at every version.
    private static let undeclaredArguments = [
        "config rm": ["key"], "osd crush rule create-erasure": ["type", "class"],
        "osd rm-pg-upmap-primary-all": ["pool"],
    ]

    package init(monitor: Monitor) { self.monitor = monitor }

    /// A sentence for each such program.
    /// - Parameter installed: the version of the daemons on this host.
    package func descriptions(installed: ProgramVersion?) -> [String] {
        let managers = (try? monitor.services.managers.census())?.daemons ?? []
        let programs =
            [("the host of mon.\(monitor.name) has", installed)]
            + managers.map { ("mgr.\($0.name) runs", Self.version(in: $0.metadata)) }
        return programs.compactMap { subject, version in
            guard let version, version.isUncompared else { return nil }
            return
                "\(subject) Ceph \(version.short), which is newer than any version that this swift-ceph-mon was compared with"
        }
    }

    func check(_ checks: inout HealthCheckMap) {
        let detail = descriptions(installed: monitor.installedVersion)
        guard !detail.isEmpty else { return }
        checks.add(
            "MON_VERSION_NOT_COMPARED", .warning,
            "Ceph is newer than the swift-ceph-mon of mon%plurals% %names%", count: 1,
            detail: detail)
    }

    /// Refuses a write with an unknown argument from such a manager. The argument may narrow the command, which would change too
    /// much without it.
    func requireKnownArguments(_ call: CommandCall, of command: Command<Monitor>) throws {
        let sender = call.session.authName
        guard sender.type == .mgr, command.kind == .write else { return }
        let unknown = call.arguments.values.keys.filter { !isKnown($0, in: command, call.prefix) }
        guard let name = unknown.min(),
            let version = Self.version(in: try monitor.services.managers.metadata(of: sender.id)),
            version.isUncompared
        else { return }
        throw CommandError(
            .invalid,
            "swift-ceph-mon does not know the argument '\(name)' that Ceph \(version.short) passes to '\(call.prefix)'; "
                + "upgrade swift-ceph-mon, or switch back to ceph-mon")
    }

    /// Managers are upgraded first, so the arguments of later releases count too.
    private func isKnown(_ name: String, in command: Command<Monitor>, _ prefix: String) -> Bool {
        if (["format", "target"] + Self.undeclaredArguments[prefix, default: []]).contains(name) {
            return true
        }
        return [command, CommandRegistry.ofMonitor[.newest][prefix]].contains {
            $0?.signature.parameters.contains { $0.name == name } == true
        }
    }

    private static func version(in metadata: DaemonMetadata?) -> ProgramVersion? {
        metadata?["ceph_version"].map(ProgramVersion.init(pretty:))
    }
}
