import ByteText
import CephEncoding
import MonitorStore
import SystemSupport

/// What a repaired copy may lack although its contents are consistent. A file in the copy keeps this for later checks.
package struct RepairDoubts {
    private let sentences: [String]

    /// - Parameter gaps: the parts of the original that could not be read.
    package init(_ gaps: [StoreSource.Gap]) {
        var seen: Set<String> = []
        sentences = gaps.compactMap(\.doubt).map(Escape.line).filter { seen.insert($0).inserted }
    }

    package init(of directory: MonitorDirectory) {
        let text = FileSystem.contents(ofRegularFile: Self.file(in: directory)).map { String(cephBytes: $0) }
        sentences = text?.split(separator: "\n").map(String.init) ?? []
    }

    private static let fileName = "repair_gaps"

    private static func file(in directory: MonitorDirectory) -> String {
        "\(directory.path ?? directory.database)/\(fileName)"
    }

    package func write(to copy: MonitorDirectory) throws {
        guard !sentences.isEmpty else { return }
        try StoreAccess(ofDatabase: copy.database)
            .replace(Self.file(in: copy), with: (sentences.joined(separator: "\n") + "\n").cephBytes)
    }

    /// Adds a warning for each doubt, so that the copy is not called clean.
    package func added(to report: CheckReport) -> CheckReport {
        let advice =
            "compare with another monitor or a backup, or let `monstore-tool recover` combine them; "
            + "remove the file \(Self.fileName) to accept the loss"
        let warnings = sentences.map { Finding(.warning, Self.fileName, $0, fix: .advice(advice)) }
        return CheckReport(
            findings: report.findings + warnings, dropped: report.dropped, keys: report.keys,
            values: report.values, services: report.services)
    }
}
