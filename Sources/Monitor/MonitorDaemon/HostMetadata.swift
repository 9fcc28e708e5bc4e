import CephCluster
import CephEncoding
import Glibc
import SystemSupport

/// The host's part of `ceph mon metadata` (src/common/util.cc: `collect_sys_info`).
enum HostMetadata {
    /// - Parameter dataDirectory: the directory whose disks are reported.
    static func collect(
        dataDirectory: String, environment: [String: String] = Invocation.environment
    ) -> DaemonMetadata {
        var values: [String: String] = [:]
        addSystem(to: &values)
        addContainer(environment, to: &values)
        values["cpu"] = line(of: "/proc/cpuinfo", "model name")
        values["mem_total_kb"] = kilobytes("MemTotal")
        values["mem_swap_kb"] = kilobytes("SwapTotal")
        values["mem_cgroup_limit"] = memoryLimit
        // The compression of LevelDB's tables. Messages are never compressed.
        values["compression_algorithms"] = "none, snappy"
        values.merge(HostDisks.metadata(of: dataDirectory)) { $1 }
        for name in ["created_at", "ceph_version_when_created"] {
            values[name] = firstLine(of: "\(dataDirectory)/\(name)")
        }
        // Ceph's tests use this variable to make a daemon report an old version.
        values["ceph_version_short"] = environment["ceph_debug_version_for_testing"]
        return DaemonMetadata(CephMap(inAnyOrder: values.map { ($0.key, $0.value) }))
    }

    private static func firstLine(of path: String) -> String? {
        FileSystem.text(of: path)?.split(separator: "\n").first.map(String.init)
    }

    private static func addSystem(to values: inout [String: String]) {
        var names = utsname()
        if uname(&names) == 0 {
            values["os"] = text(names.sysname)
            values["kernel_version"] = text(names.release)
            values["kernel_description"] = text(names.version)
            values["hostname"] = text(names.nodename)
            values["arch"] = text(names.machine)
        }
        let release = release
        values["distro"] = release["ID"]?.lowercased()
        values["distro_version"] = release["VERSION_ID"]
        values["distro_description"] = release["PRETTY_NAME"]
    }

    /// The host's part of a crash report.
    static var crashFacts: [(name: String, value: String)] {
        var facts: [(String, String)] = []
        var names = utsname()
        if uname(&names) == 0 {
            facts = [
                ("utsname_hostname", text(names.nodename)), ("utsname_sysname", text(names.sysname)),
                ("utsname_release", text(names.release)), ("utsname_version", text(names.version)),
                ("utsname_machine", text(names.machine)),
            ]
        }
        let release = release
        for key in ["NAME", "ID", "VERSION_ID", "VERSION"] {
            if let value = release[key] { facts.append(("os_" + key.lowercased(), value)) }
        }
        return facts
    }

    /// Adds the container names from the environment. In a container, the node's name is reported as the
    /// hostname.
    private static func addContainer(_ environment: [String: String], to values: inout [String: String]) {
        let names = [
            "POD_NAME": "pod_name", "CONTAINER_NAME": "container_name", "CONTAINER_IMAGE": "container_image",
        ]
        var isContainer = false
        for (variable, name) in names {
            guard let value = environment[variable] else { continue }
            values[name] = value
            isContainer = true
        }
        guard isContainer else { return }
        if let node = environment["NODE_NAME"] {
            values["container_hostname"] = values["hostname"]
            values["hostname"] = node
        }
        values["pod_namespace"] = environment["POD_NAMESPACE"]
    }

    private static func text<T>(_ field: T) -> String {
        withUnsafeBytes(of: field) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
    }

    private static var release: [String: String] {
        let text = FileSystem.text(of: "/etc/os-release") ?? ""
        var fields: [String: String] = [:]
        for line in text.split(separator: "\n") {
            let parts = line.split(separator: "=", maxSplits: 1)
            guard parts.count == 2 else { continue }
            fields[String(parts[0])] = parts[1].trimmed { $0 == "\"" || $0 == "'" }
        }
        return fields
    }

    private static func line(of file: String, _ name: String) -> String? {
        guard let text = FileSystem.text(of: file) else { return nil }
        for line in text.split(separator: "\n") where line.hasPrefix(name) {
            return line.split(separator: ":", maxSplits: 1).last?.trimmed(\.isWhitespace)
        }
        return nil
    }

    private static func kilobytes(_ name: String) -> String? {
        line(of: "/proc/meminfo", name).flatMap { $0.split(separator: " ").first.map(String.init) }
    }

    /// The cgroup v1 memory limit, if there is one.
    private static var memoryLimit: String? {
        let file = "/sys/fs/cgroup/memory/memory.limit_in_bytes"
        guard let text = FileSystem.text(of: file),
            let limit = UInt64(text.trimmed(\.isWhitespace)),
            limit > 0, limit < 0x7fff_ffff_ffff_f000
        else { return nil }
        return String(limit)
    }
}
