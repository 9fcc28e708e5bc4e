import CephEncoding
import MonitorStore
import StoreCheck
import StoreContents
import ToolAdvice

extension Archive {
    /// Verifies every frame of every file, and names the times for which states cannot be read.
    /// - Throws: ``StoreError`` for an encrypted archive without its key.
    package func check() throws -> [Finding] {
        var findings: [Finding] = []
        var losses: [(file: String, reason: String)] = []
        var before: ArchiveMark?
        func reportLosses(until next: ArchiveMark?) {
            let start = before.map { "\($0.time.toTheSecond) UTC" } ?? "the start of the archive"
            let end = next.map { "\($0.time.toTheSecond) UTC" } ?? "the end of the archive"
            for (file, reason) in losses {
                let sentence = "\(reason); no states between \(start) and \(end)"
                findings.append(Finding(.error, file, sentence, fix: .advice(Self.restoreAdvice)))
            }
            losses = []
        }
        var number: Int?
        for name in allSegments {
            if let number, name.number > number + 1 {
                losses.append(
                    ("segment-\(number + 1)", "segments \(number + 1) to \(name.number - 1) are missing"))
            }
            number = name.number
            findings += try checkEvents(of: name)
            guard segments.contains(name),
                let segment = try unlessCorrupt(decoded(name), report: { losses.append((name.text, $0)) })
            else { continue }
            if let before, losses.isEmpty { findings += Self.gap(from: before, to: segment) }
            reportLosses(until: segment.first)
            before = segment.last
            if let loss = segment.loss {
                losses.append((name.text, loss))
            } else if let corruption = segment.parts.first?.file.corruption {
                findings.append(Finding(.info, name.text, "\(corruption); the tail continues from there"))
            }
        }
        reportLosses(until: nil)
        return findings
    }

    private static let restoreAdvice: Advice = "restore the file from a copy; other times are not affected"

    /// Opens a segment, and decrypts and decompresses all of its frames.
    private func decoded(_ name: SegmentName) throws -> Segment {
        let segment = try segment(name)
        for part in segment.parts { _ = try part.frame.records(in: part.file) }
        return segment
    }

    private func checkEvents(of name: SegmentName) throws -> [Finding] {
        var findings: [Finding] = []
        let advice: Advice =
            segments.contains(name)
            ? "move the file away; '\(ToolCommand.follow)' extracts the events again" : Self.restoreAdvice
        func report(_ corruption: String) {
            findings.append(
                Finding(.error, name.text + SegmentName.eventsSuffix, corruption, fix: .advice(advice)))
        }
        if let corruption = try unlessCorrupt(EventsFile(name, keys), report: report)??.corruption {
            report(corruption)
        }
        return findings
    }

    private static func gap(from last: ArchiveMark, to segment: Segment) -> [Finding] {
        let first = segment.first
        // Between thinned segments such gaps are intended.
        guard first.version > last.version, segment.parts.last?.header.kind == .commits else { return [] }
        let sentence =
            "no states between \(last.time.toTheSecond) and \(first.time.toTheSecond) UTC: "
            + "\(first.version - last.version) Paxos versions were not recorded"
        return [Finding(.info, segment.name.text, sentence)]
    }
}
