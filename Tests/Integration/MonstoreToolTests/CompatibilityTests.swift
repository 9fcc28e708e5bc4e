import Foundation
import TestSupport
import Testing

/// Tests the files and commands of earlier versions, from `Fixtures/compatibility`.
@Suite struct CompatibilityTests {
    private static let fixtures = "\(Fixtures.directory)/compatibility"
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
        let archive = "\(Self.fixtures)/8736822.tar.gz"
        let unpacked = try Program.run("tar", ["-xzf", archive, "-C", directory.path])
        try #require(unpacked.status == 0, "\(unpacked.errorText)")
    }

    private func text(_ path: String) throws -> String {
        try String(contentsOfFile: path, encoding: .utf8)
    }

    @Test(arguments: ["leveldb", "rocksdb"])
    func `Old stores open intact, and old undo traces restore the previous state`(_ engine: String) throws {
        let sample = "\(directory.path)/8736822-\(engine)"
        #expect(try Tool.run("\(sample)/mon.a", "list-crc").text == text("\(sample)/list-crc.txt"))
        let check = try Tool.run("\(sample)/mon.a", "check")
        #expect(check.status == 0, "\(check.text)")

        let changed = "\(sample)/changed"
        #expect(try Tool.run(changed, "list-crc").text == text("\(sample)/changed.list-crc.txt"))
        for trace in ["undo-2.trace", "undo-1.trace"] {
            #expect(try Tool.run(changed, "replay-trace", "\(changed)/\(trace)").status == 0)
        }
        #expect(try Tool.run(changed, "list-crc").text == text("\(sample)/list-crc.txt"))
    }

    @Test(arguments: ["leveldb", "rocksdb"])
    func `Old backups give the same replies as before`(_ engine: String) throws {
        let sample = "\(directory.path)/8736822-\(engine)"
        let answers = try text("\(sample)/backup.answers.txt").split(separator: "\n")
        #expect(answers.count == 5)
        for line in answers {
            let parts = line.split(separator: "\t", maxSplits: 1)
            let command = parts[0].split(separator: " ").map(String.init)
            let answer = try Program.run(
                Tool.path, ["\(sample)/backup", "ask"] + command + ["--format", "json"])
            #expect(answer.status == 0, "\(answer.errorText)")
            guard let old = Self.json(Data(parts[1].utf8)) else {
                #expect(answer.text.trimmingCharacters(in: .newlines) == parts[1])
                continue
            }
            let new = try #require(Self.json(answer.output), "\(answer.text)")
            #expect(Self.missing(of: old, in: new, at: "") == [], "\(parts[0])")
        }
    }

    @Test func `Old archives still have all their states`() throws {
        let unpacked = try Program.run(
            "tar", ["-xzf", "\(Self.fixtures)/archive-1.tar.gz", "-C", directory.path])
        try #require(unpacked.status == 0, "\(unpacked.errorText)")
        let sample = "\(directory.path)/archive-1"
        let moment = try text("\(sample)/moment").trimmingCharacters(in: .newlines)
        #expect(try Tool.run("\(sample)/plain", "list-crc").text == text("\(sample)/newest.txt"))
        #expect(
            try Tool.run("\(sample)/plain", "--at", moment, "list-crc").text == text("\(sample)/then.txt"))
        let sealed = [
            "\(sample)/sealed", "--archive-key", "\(sample)/passphrase", "ask", "osd", "pool", "ls",
        ]
        #expect(try Program.run(Tool.path, sealed).text == "new\n")
    }

    private static func json(_ data: Data) -> Any? { try? JSONSerialization.jsonObject(with: data) }

    /// The paths of values that changed or disappeared. Additional values are allowed.
    private static func missing(of old: Any, in new: Any?, at place: String) -> [String] {
        switch (old, new) {
        case (let old as [String: Any], let new as [String: Any]):
            old.flatMap { missing(of: $1, in: new[$0], at: "\(place).\($0)") }
        case (let old as [Any], let new as [Any]) where old.count == new.count:
            zip(old, new).flatMap { missing(of: $0, in: $1, at: "\(place)[]") }
        case (let old as NSObject, let new as NSObject) where old == new: []
        default: ["\(place): \(old)"]
        }
    }

    @Test func `Exit statuses and the JSON of commands are what the manual shows`() throws {
        let sample = "\(directory.path)/8736822-leveldb/mon.a"
        let other = "\(directory.path)/8736822-rocksdb/mon.a"
        let recorded = try text("\(Self.fixtures)/answers.txt").components(separatedBy: "$ ").dropFirst()
        #expect(recorded.count > 40)
        for record in recorded {
            let lines = record.split(separator: "\n").map(String.init)
            let scratch = try TemporaryDirectory()
            _ = try scratch.copy(of: sample, as: "mon.a")
            _ = try scratch.copy(of: other, as: "other")
            // File names are relative to the directory of the stores.
            let answer = try Program.run(
                "sh",
                ["-c", "cd \"$0\" && exec \"$@\"", scratch.path, Tool.path, "mon.a"]
                    + lines[0].split(separator: " ").map(String.init))
            #expect(answer.status == Int32(lines[1]), "\(lines[0]): \(answer.errorText)")
            guard lines.count > 2 else { continue }
            let json = try #require(Self.json(answer.output), "\(lines[0]): \(answer.text)")
            let missing = Set(lines.dropFirst(2)).subtracting(Self.shape(of: json, at: ""))
            #expect(missing.sorted() == [], "\(lines[0])")
        }
    }

    /// The path and type of each value in a JSON document.
    private static func shape(of json: Any, at place: String) -> Set<String> {
        let here = place.isEmpty ? "." : place
        switch json {
        case let object as [String: Any]:
            return object.reduce(into: ["\(here) object"]) {
                $0.formUnion(shape(of: $1.value, at: "\(place).\($1.key)"))
            }
        case let array as [Any]:
            return array.reduce(into: ["\(here) array"]) {
                $0.formUnion(shape(of: $1, at: "\(place)[]"))
            }
        case is String: return ["\(here) string"]
        case is NSNull: return ["\(here) null"]
        case let number as NSNumber:
            let isBool = String(cString: number.objCType) == "c"
            return ["\(here) \(isBool ? "bool" : "number")"]
        default: return ["\(here) unknown"]
        }
    }
}
