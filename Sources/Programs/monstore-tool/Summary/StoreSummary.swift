import ByteText
import CephCluster
import CephCommon
import CephEncoding
import ClusterRecovery
import Consensus
import DatabaseReader
import MonitorStore
import StoreContents
import StoreGrowth
import ToolAdvice

/// The output of `summary`.
struct StoreSummary {
    let growth: GrowthReport
    private let files: StoreFiles
    private let profile: StoreProfile
    /// The name of the monitor that owns the store, if its directory shows it.
    private let monitorName: String?
    private let usage: StoreUsage
    private let prefixes: [PrefixSummary]

    init(_ files: StoreFiles, _ reader: any KeyValueReader) throws {
        self.files = files
        profile = StoreProfile(reader)
        monitorName = profile.monMap.flatMap { Deployment.member(ofDirectory: files.path, in: $0) }
        usage = try StoreUsage(reader)
        prefixes = usage.prefixes.map { PrefixSummary($0, in: reader) }
        growth = GrowthReport(
            reader, usage, onDisk: files.snapshot == nil ? nil : files.bytes, monitorName: monitorName)
    }

    func dump(to formatter: inout CephFormatter) {
        formatter.string("path", files.path)
        formatter.string("kv_backend", files.directory?.backend ?? "")
        formatter.string("min_mon_release", files.directory?.minMonRelease ?? "")
        formatter.object("database") { files.dump(to: &$0) }
        formatter.int("keys", usage.keys)
        formatter.int("bytes", usage.bytes)
        formatter.dump("prefixes", each: "prefix", prefixes)
        formatter.array("reasons") { list in
            for reason in growth.reasons {
                list.object("reason") {
                    $0.string("sentence", reason.sentence)
                    $0.string("advice", reason.advice.description)
                    if let bytes = reason.freedOnDisk { $0.int("freed_bytes", bytes) }
                }
            }
        }
        formatter.array("services") { list in
            for service in growth.services {
                list.object("service") {
                    $0.string("name", service.name)
                    $0.int("versions", service.count)
                    $0.int("trimmable_bytes", service.unneededBytes)
                    $0.string("oldest_kept_by", service.holder)
                }
            }
        }
    }

    func writeText(to output: inout Output) throws {
        try writeIdentity(to: &output)
        try writeFiles(to: &output)
        try output.line("")
        try writeReasons(to: &output)
        let rows = prefixes.sorted { $0.usage.bytes > $1.usage.bytes }.map { $0.row(total: usage.bytes) }
        try output.table([PrefixSummary.headings] + rows, alignment: PrefixSummary.alignment)
        try writeServices(to: &output)
    }

    /// Prints the store's cluster, its monitors and the time of its last write.
    private func writeIdentity(to output: inout Output) throws {
        try output.line("store      \(files.path)" + (monitorName.map { ", mon.\($0)" } ?? ""))
        if let map = profile.monMap {
            try output.line("cluster    \(map.fsid), \(map.minMonRelease.name)")
            try output.line("monitors   \(profile.members.joined(separator: ", "))")
        }
        if profile.hasUnfinishedSync {
            try output.line("state      unusable: its sync from another monitor did not finish")
        }
        var last = "Paxos version \(profile.lastCommitted)"
        if let time = profile.lastChange { last = "\(time.toTheSecond) UTC, " + last }
        if let version = profile.uncommitted {
            last += " (\(version) is accepted, and other monitors may have committed it)"
        }
        try output.line("last write \(last)")
    }

    private func writeFiles(to output: inout Output) throws {
        if let release = files.directory?.minMonRelease {
            try output.line("requires   \(release) or later")
        }
        try output.line("on disk    \(CephUnits.bytes(files.bytes)), \(files.kind)")
        try output.line("live       \(usage.keys) keys, \(CephUnits.bytes(usage.bytes))")
        if let directory = files.directory, let holder = try StoreHolder.find(of: directory.database) {
            try output.line("in use by  \(holder)")
        }
        try output.line("next       \(ToolCommand.check.on(files.path))")
    }

    private func writeReasons(to output: inout Output) throws {
        for reason in growth.reasons {
            try output.line(reason.sentence)
            try output.line("  → \(reason.advice.text(for: files.path))")
            if let effect = reason.effect { try output.line("    \(effect)") }
        }
        if !growth.reasons.isEmpty { try output.line("") }
    }

    private func writeServices(to output: inout Output) throws {
        guard !growth.services.isEmpty else { return }
        let rows = growth.services.map {
            [$0.name, "\($0.count)", CephUnits.bytes($0.unneededBytes), $0.holder]
        }
        try output.line("")
        try output.table(
            [["SERVICE", "VERSIONS", "TRIMMABLE", "OLDEST VERSION IS KEPT BY"]] + rows,
            alignment: [.left, .right, .right, .left])
    }
}
