import CephCluster
import CephEncoding
import CephMessages
import Consensus
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// The files of `Tests/Fixtures/fsmap`: the replies of ceph-mon 16.2.15 to a sequence of file system
/// commands.
enum MDSMapFixtures {
    struct Answer: Decodable {
        var command: String
        var code: Int32
        var output: String
        var status: String
    }

    static func data(_ name: String) throws -> Data {
        let root = Repository.tests
        let path = root.appendingPathComponent("Fixtures/fsmap/\(name)").path
        return try #require(FileManager.default.contents(atPath: path), "\(path)")
    }

    static func answers() throws -> [Answer] {
        try JSONDecoder().decode([Answer].self, from: try data("answers.json"))
    }
}
