import Foundation
import TestSupport

extension Repository {
    /// The paths, from the repository's root, of the files below some directories.
    static func files(in directories: [String], suffix: String) throws -> [String] {
        try directories.flatMap { directory in
            try FileManager.default.subpathsOfDirectory(atPath: "\(root.path)/\(directory)").filter {
                $0.hasSuffix(suffix)
            }.map { "\(directory)/\($0)" }
        }
    }

    static func text(of path: String) throws -> String {
        try String(contentsOfFile: "\(root.path)/\(path)", encoding: .utf8)
    }
}
