import ByteText
import CephCommon
import CephEncoding
import MonitorStore
import ToolAdvice

/// A problem or observation that a check reports.
package struct Finding: Hashable, Sendable {
    package enum Severity: String, CaseIterable, Sendable {
        /// A monitor fails, or serves data that was never committed.
        case error
        /// A monitor still works, but the store wastes space or needs attention.
        case warning
        /// The finding is informational.
        case info
    }

    /// How a finding can be fixed.
    package enum Fix: Hashable, Sendable {
        case nothing
        /// The `repair` command changes keys in the database.
        case repair(Remedy)
        /// The `repair` command changes a metadata file in the data directory.
        case repairFile(FileRepair)
        /// The `repair` command copies the intact parts of corrupt database files.
        case salvage
        /// The `repair` command cannot help; the text advises the operator.
        case advice(Advice)
    }

    package let severity: Severity
    /// The affected key or file, such as `osdmap/full_57`.
    package let location: String
    package internal(set) var sentence: String
    package internal(set) var fix: Fix
    /// All remedies that checks suggested for this key, in case the first one fails.
    package internal(set) var remedies: [Remedy] = []

    package init(_ severity: Severity, _ location: String, _ sentence: String, fix: Fix = .nothing) {
        self.severity = severity
        self.location = location
        self.sentence = sentence
        self.fix = fix
    }

    /// The location and the sentence, on one line.
    package var summary: String { Escape.line("\(location): \(sentence)") }

    package var remedy: Remedy? {
        if case .repair(let remedy) = fix { remedy } else { nil }
    }

    /// The change to a metadata file that corrects the finding, if there is one.
    package var fileRepair: FileRepair? {
        if case .repairFile(let repair) = fix { repair } else { nil }
    }

    /// Whether the `repair` command acts on this finding.
    package var isRepairable: Bool { remedy != nil || fileRepair != nil || fix == .salvage }

    /// Returns the suggested fix for a store at `path`, or nil if no action is needed.
    /// - Parameter isBackup: whether the store is a backup in one file.
    package func fixText(path: String, isBackup: Bool = false) -> String? {
        switch fix {
        case .nothing: nil
        case .repair where isBackup, .salvage where isBackup:
            ToolCommand.rescue.on(path)
        case .repair, .repairFile, .salvage: ToolCommand.repair.on(path)
        // The commands that advice suggests change a store, and refuse a backup.
        case .advice(let advice): advice.text(for: isBackup ? nil : path)
        }
    }
}

/// A change to the database that the store itself proves correct. Values are looked up when the remedy is
/// applied, so that the report of a large store does not hold its maps in memory.
package enum Remedy: Hashable, Sendable {
    case put(StoreKey, number: UInt64)
    /// Writes `monitor/magic`, which is the same in every store.
    case putMagic
    /// Erases every existing version from `from` to `through`. `infix` is empty or `full_`.
    case eraseVersions(prefix: String, infix: String, from: UInt64, through: UInt64)
    /// Restores a key's value from this Paxos version.
    case replay(StoreKey, paxosVersion: UInt64)
    /// Restarts the Paxos log with an empty transaction at this version, and erases earlier versions. This is
    /// safe only in a single-monitor cluster.
    case restartLog(UInt64)
    /// Rebuilds a full OSD map from the previous map and the incremental.
    case rebuildFullMap(UInt64)
    /// Removes the full maps before this epoch from the osdmap manifest.
    case unpinFullMaps(UInt64)

    /// The key whose correct value is in the Paxos log.
    package var replayedKey: StoreKey? {
        if case .replay(let key, _) = self { key } else { nil }
    }

    /// The order of repairs, lowest first. The store is checked again after each stage, because a repair can
    /// change the other findings.
    var stage: Int {
        switch self {
        case .put(let key, _) where key.prefix == StorePrefix.paxos:
            key.key == StoreKeyName.firstCommitted ? 2 : 0
        // Values must be restored from the Paxos log before any of the log is erased.
        case .replay: 1
        case .restartLog: 2
        case .eraseVersions(let prefix, _, _, _): prefix == StorePrefix.paxos ? 2 : 4
        case .put, .putMagic: 3
        case .unpinFullMaps: 4
        case .rebuildFullMap: 5
        }
    }
}

extension Remedy: CustomStringConvertible {
    package var description: String {
        switch self {
        case .put(let key, let number): return "set \(key) to \(number)"
        case .putMagic: return "write monitor/magic"
        case .eraseVersions(let prefix, let infix, let from, let through):
            let end = from == through ? "" : " to \(prefix)/\(infix)\(through)"
            return "erase \(prefix)/\(infix)\(from)\(end)"
        case .replay(let key, let version): return "restore \(key) from paxos/\(version)"
        case .restartLog(let version):
            return "restart the Paxos log with an empty paxos/\(version)"
        case .unpinFullMaps(let epoch): return "begin the manifest of the OSD maps at epoch \(epoch)"
        case .rebuildFullMap(let epoch):
            return "rebuild osdmap/full_\(epoch) from the previous map and incremental osdmap/\(epoch)"
        }
    }
}

/// Collects findings up to a limit, so that a badly corrupt store cannot exhaust memory.
struct FindingList {
    static let limit = 20_000

    private(set) var findings: [Finding] = []
    /// The number of findings that exceeded the limit.
    private(set) var dropped = 0

    mutating func add(
        _ severity: Finding.Severity, _ location: some CustomStringConvertible, _ sentence: String,
        fix: Finding.Fix = .nothing
    ) {
        add(Finding(severity, location.description, sentence, fix: fix))
    }

    mutating func add(_ finding: Finding) {
        guard findings.count < Self.limit else {
            dropped += 1
            return
        }
        findings.append(finding)
    }

    /// Returns the findings, with errors first. Findings with the same severity and key are merged, because
    /// several checks may detect the same corruption. A remedy for one of them applies to all.
    func sorted() -> [Finding] {
        var merged: [Finding.Severity: [Finding]] = [:]
        var remedies: [String: [Remedy]] = [:]
        var positions: [String: Int] = [:]
        for finding in findings {
            if let remedy = finding.remedy { remedies[finding.location, default: []].append(remedy) }
            let name = "\(finding.severity) \(finding.location)"
            if let position = positions[name] {
                merged[finding.severity]?[position].sentence += "; " + finding.sentence
            } else {
                positions[name] = merged[finding.severity]?.count ?? 0
                merged[finding.severity, default: []].append(finding)
            }
        }
        return Finding.Severity.allCases.flatMap { merged[$0] ?? [] }.map { finding in
            guard finding.severity != .info, let all = remedies[finding.location] else { return finding }
            var repairable = finding
            repairable.remedies = all
            repairable.fix = .repair(all.min { $0.stage < $1.stage } ?? all[0])
            return repairable
        }
    }
}
