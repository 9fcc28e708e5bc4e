import Foundation
import TestSupport
import Testing

/// An old store and OSDs that have seen different maps, with a stub for `ceph-objectstore-tool`.
struct StagedOSDs {
    let directory: TemporaryDirectory
    let old: String

    init() throws {
        directory = try TemporaryDirectory()
        old = try SmallStore.copy(in: directory, as: "old")
        // The stub tool. Each OSD is a directory with the store that the real tool would produce, and its
        // newest map.
        let program = """
            #!/bin/bash
            while (($#)); do
              case $1 in
                --data-path) data=$2 ;; --op) op=$2 ;; --file) file=$2 ;; --mon-store-path) store=$2 ;;
              esac
              shift
            done
            [[ -e $data/maps ]] || exit 1
            case $op in
              get-osdmap) cp "$data/newest" "$file" ;;
              update-mon-db)
                if [[ ! -e $store/epoch || $(cat "$store/epoch") -lt $(cat "$data/epoch") ]]; then
                  rm -rf "$store"/store.db; cp -r "$data/maps/." "$store"; cp "$data/epoch" "$store"
                fi ;;
            esac
            """
        try install("ceph-objectstore-tool", program)
    }

    /// An OSD whose newest map is of `epoch`.
    func makeOSD(_ number: Int, epoch: Int, in place: String = "osd") throws -> String {
        let path = "\(directory.path)/\(place)/ceph-\(number)"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        try truncate(SmallStore.copy(in: directory, as: "\(place)/ceph-\(number)/maps"), to: epoch)
        try "\(number)\n".write(toFile: "\(path)/whoami", atomically: true, encoding: .utf8)
        try "\(epoch)\n".write(toFile: "\(path)/epoch", atomically: true, encoding: .utf8)
        let maps = "\(path)/maps"
        #expect(try Tool.run(maps, "get", "osdmap", "--out", "\(path)/newest").status == 0)
        for prefix in ["monmap", "mkfs", "auth"] {
            try Tool.run(maps, "rm-prefix", prefix, "--no-undo")
        }
        return path
    }

    func truncate(_ store: String, to epoch: Int) throws {
        for later in (epoch + 1)..<21 where epoch < 20 {
            for key in ["\(later)", "full_\(later)"] { try Tool.run(store, "rm", "osdmap", key, "--no-undo") }
        }
        // A recovery would restore the later maps from the Paxos log.
        try Tool.run(store, "rm-prefix", "paxos", "--no-undo")
        for key in ["last_committed", "full_latest"] {
            try Tool.run(store, "set", "osdmap", key, "ver", "\(epoch)", "--no-undo")
        }
    }

    /// Runs the tool with `bin` at the front of the PATH.
    func run(_ arguments: [String], limit: Double = 60) throws -> ProgramResult {
        let path = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
        return try Program.run(
            Tool.path, arguments, environment: ["PATH": "\(directory.path)/bin:\(path)"], limit: limit)
    }

    /// Installs a script as a stub for a program.
    func install(_ name: String, _ script: String) throws {
        let path = "\(directory.path)/bin/\(name)"
        try FileManager.default.createDirectory(
            atPath: "\(directory.path)/bin", withIntermediateDirectories: true)
        try script.write(toFile: path, atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path)
    }

    func epoch(_ store: String) throws -> String? {
        try Tool.run(store, "show-versions", "osdmap").text.split(whereSeparator: \.isWhitespace).last.map(
            String.init)
    }
}
