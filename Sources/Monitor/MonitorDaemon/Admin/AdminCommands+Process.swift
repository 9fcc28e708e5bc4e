import CephAuth
import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import ConsensusTypes
import Monitor
import MonitorServices
import Synchronization

/// Commands about the process.
extension AdminCommands {
    static let processEntries: [Entry] = [
        // The version of the socket's protocol. Clients send this command as a liveness probe.
        Entry("0", "") { _, _ in CommandReply(text: "2") },
        Entry("version", "print this monitor's version and release") { commands, call in
            let version = commands.monitor.version
            return call.formatted("version") { item in
                item.string("version", version.short)
                item.string("release", version.release.name)
                item.string("release_type", version.type)
            }
        },
        Entry("git_version", "print the commit hash in this monitor's version") { commands, call in
            let version = commands.monitor.version
            return call.formatted("version") { $0.string("git_version", version.commit) }
        },
        Entry("log flush", "no effect: log lines are written immediately") { _, call in
            // Lines are written at once, so there is nothing to flush.
            call.formatted("log flush") { _ in }
        },
        Entry("log dump", "write the recent in-memory log entries to the log file") { commands, call in
            commands.log.dumpRecent()
            return call.formatted("log dump") { _ in }
        },
        Entry("log reopen", "close the log file and open it again, after rotation") { commands, call in
            commands.log.reopen()
            return call.formatted("log reopen") { _ in }
        },
        Entry("memory", "print the current and peak resident memory of this process") { _, call in
            let memory = ProcessMemory.current
            return call.formatted("memory") { item in
                item.int("rss_bytes", memory.resident)
                item.int("peak_rss_bytes", memory.peak)
            }
        },
        Entry(
            "heap name=heapcmd,type=CephChoices,strings=dump|start_profiler|stop_profiler|release|stats"
                + " name=value,type=CephString,req=false",
            "print allocator statistics (stats) or return free memory to the system (release)"
        ) { commands, call in
            let name = "mon.\(commands.monitor.name)"
            guard let heap = processHeap.withLock({ $0 }) else {
                throw CommandError(.notSupported, "this program does not use tcmalloc")
            }
            switch try call.arguments.required("heapcmd") {
            case "stats": return CommandReply(text: "\(name) tcmalloc heap stats:\(heap.statistics)")
            case "release":
                heap.releaseFreeMemory()
                return CommandReply(text: "\(name) releasing free RAM back to system.\n")
            default:
                throw CommandError(
                    .notSupported, "could not issue heap profiler command -- this tcmalloc has no profiler")
            }
        },
        Entry("smart name=devid,type=CephString,req=false", "print SMART data; swift-ceph-mon reports none") {
            // The monitor does not look up the device of its data directory.
            _, call in call.formatted("smart") { _ in }
        },
        Entry("sessions", "list the clients and daemons connected to this monitor") { commands, call in
            call.list("sessions") { commands.dumpSessions(to: &$0) }
        },
        Entry(
            "add_bootstrap_peer_hint name=addr,type=CephIPAddr",
            "give this monitor one more address to probe while it looks for a quorum"
        ) { commands, call in
            CommandReply(
                text: try commands.monitor.addBootstrapHint(try call.arguments.required("addr")) + "\n")
        },
        Entry(
            "add_bootstrap_peer_hintv name=addrv,type=CephString",
            "like add_bootstrap_peer_hint, with a list of v1 and v2 addresses"
        ) { commands, call in
            CommandReply(
                text: try commands.monitor.addBootstrapHint(vector: try call.arguments.required("addrv"))
                    + "\n")
        },
    ]

    private func dumpSessions(to formatter: inout CephFormatter) {
        let sessions = monitor.sessions.values.sorted { $0.connection.rawValue < $1.connection.rawValue }
        for session in sessions {
            formatter.object("session") { item in
                item.stream("name", session.name)
                item.string("entity_name", session.authName.id.isEmpty ? "" : "\(session.authName)")
                item.dump("addrs", session.addresses)
                item.dump("socket_addr", session.socketAddress)
                item.string("con_type", session.name.type.name)
                item.int("con_features", session.features.rawValue)
                item.string("con_features_hex", String(session.features.rawValue, radix: 16))
                item.string("con_features_release", session.features.namedRelease(at: .pacific).name)
                item.bool("open", true)
                item.object("caps") { $0.string("text", session.caps.text) }
                item.bool("authenticated", session.isAuthenticated)
                item.int("global_id", session.globalID)
                item.string(
                    "global_id_status", (session.authentication.session?.globalIDStatus ?? .none).rawValue)
                item.int("osd_epoch", session.osdEpoch)
                item.string("remote_host", session.remoteHost)
            }
        }
    }
}
