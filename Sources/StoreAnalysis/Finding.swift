import CephTypes
import MonitorStore

/// A result of a check.
public struct Finding: Hashable, Sendable {
    public enum Severity: String, CaseIterable, Sendable {
        /// A monitor fails on it, or answers with data that was never agreed on.
        case error
        /// A monitor works with it, but it takes space or shows an earlier failure.
        case warning
        /// Worth knowing, but harmless.
        case info
    }

    /// The way to correct it.
    public enum Mend: Hashable, Sendable {
        case nothing
        /// The command `repair` corrects it.
        case repair(Remedy)
        /// The `repair` command changes a metadata file in the data directory.
        case repairFile(FileRepair)
        /// The command `repair` reads around damaged files.
        case salvage
        /// The reason why `repair` leaves it, and advice for the operator.
        case advice(String)
    }

    public let severity: Severity
    /// The place: `osdmap/full_57`, or a file's name.
    public let place: String
    public internal(set) var sentence: String
    public internal(set) var mend: Mend
    /// All remedies that checks have suggested for this place, in case one does not help.
    public internal(set) var remedies: [Remedy] = []

    public init(_ severity: Severity, _ place: String, _ sentence: String, mend: Mend = .nothing) {
        self.severity = severity
        self.place = place
        self.sentence = sentence
        self.mend = mend
    }

    public var remedy: Remedy? {
        if case .repair(let remedy) = mend { remedy } else { nil }
    }

    /// The change to a metadata file that corrects the finding, if there is one.
    public var fileRepair: FileRepair? {
        if case .repairFile(let repair) = mend { repair } else { nil }
    }

    /// Whether the command `repair` does something about it.
    public var isRepairable: Bool { remedy != nil || fileRepair != nil || mend == .salvage }

    /// The text after "mend:", for a store at `path`; nil if there is nothing to do.
    /// - Parameter isBackup: whether the store is a backup in one file.
    public func mendText(path: String, isBackup: Bool = false) -> String? {
        switch mend {
        case .nothing: nil
        case .repair where isBackup, .salvage where isBackup:
            "monstore-tool NEW rescue --old \(ShellWord.quoted(path))"
        case .repair, .repairFile, .salvage: "monstore-tool \(ShellWord.quoted(path)) repair"
        case .advice(let text): text
        }
    }
}

/// A change that corrects something without guessing. It contains no values, because the report of a large
/// store must not hold its maps: they are looked up when it is applied.
public enum Remedy: Hashable, Sendable {
    case put(StoreKey, number: UInt64)
    /// Writes the text by which a monitor knows its store. It is the same in all.
    case putMagic
    /// Erases every existing version from `from` to `through`. `infix` is empty or `full_`.
    case eraseVersions(prefix: String, infix: String, from: UInt64, through: UInt64)
    /// Restores a key's value from this Paxos version.
    case replay(StoreKey, paxosVersion: UInt64)
    /// Lets the Paxos log of a cluster's only monitor begin anew, empty, at this version. Those before it are erased.
    case restartLog(UInt64)
    /// Makes a full OSD map from the one before it and the increment.
    case rebuildFullMap(UInt64)
    /// Lets the OSD map history begin at this epoch, and unpins the full maps before it.
    case restartOSDMaps(UInt64)

    /// Remedies of a lower stage come first. A new check follows them, because it may judge the other
    /// findings differently.
    var stage: Int {
        switch self {
        case .put(let key, _) where key.prefix == "paxos": key.key == "first_committed" ? 2 : 0
        // What Paxos still has is taken before anything of it goes.
        case .replay: 1
        case .restartLog: 2
        case .eraseVersions(let prefix, _, _, _): prefix == "paxos" ? 2 : 4
        case .put, .putMagic: 3
        case .restartOSDMaps: 4
        case .rebuildFullMap: 5
        }
    }
}

extension Remedy: CustomStringConvertible {
    public var description: String {
        switch self {
        case .put(let key, let number): return "set \(key) to \(number)"
        case .putMagic: return "write monitor/magic"
        case .eraseVersions(let prefix, let infix, let from, let through):
            let end = from == through ? "" : " to \(prefix)/\(infix)\(through)"
            return "erase \(prefix)/\(infix)\(from)\(end)"
        case .replay(let key, let version): return "restore \(key) from paxos/\(version)"
        case .restartLog(let version):
            return "restart the Paxos log with an empty paxos/\(version)"
        case .restartOSDMaps(let epoch): return "begin the OSD maps and their manifest at epoch \(epoch)"
        case .rebuildFullMap(let epoch):
            return "rebuild osdmap/full_\(epoch) from the previous map and incremental osdmap/\(epoch)"
        }
    }
}

/// Collects findings. Their number is limited, so that a badly damaged store does not fill the memory.
struct FindingList {
    static let limit = 20_000

    private(set) var findings: [Finding] = []
    /// The number of findings that were not kept.
    private(set) var dropped = 0

    mutating func add(
        _ severity: Finding.Severity, _ place: some CustomStringConvertible, _ sentence: String,
        mend: Finding.Mend = .nothing
    ) {
        add(Finding(severity, place.description, sentence, mend: mend))
    }

    mutating func add(_ finding: Finding) {
        guard findings.count < Self.limit else {
            dropped += 1
            return
        }
        findings.append(finding)
    }

    /// Errors first. Findings with the same severity and place are joined, because several checks may find
    /// the same damage. If any of them has a repair, it applies to all.
    func sorted() -> [Finding] {
        var merged: [Finding.Severity: [Finding]] = [:]
        var remedies: [String: [Remedy]] = [:]
        var positions: [String: Int] = [:]
        for finding in findings {
            if let remedy = finding.remedy { remedies[finding.place, default: []].append(remedy) }
            let name = "\(finding.severity) \(finding.place)"
            if let position = positions[name] {
                merged[finding.severity]?[position].sentence += "; " + finding.sentence
            } else {
                positions[name] = merged[finding.severity]?.count ?? 0
                merged[finding.severity, default: []].append(finding)
            }
        }
        return Finding.Severity.allCases.flatMap { merged[$0] ?? [] }.map { finding in
            guard finding.severity != .info, let all = remedies[finding.place] else { return finding }
            var mended = finding
            mended.remedies = all
            mended.mend = .repair(all.min { $0.stage < $1.stage } ?? all[0])
            return mended
        }
    }
}
