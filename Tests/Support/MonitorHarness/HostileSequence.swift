import CephEncoding
import CephMessages
import Monitor
import MonitorServices
import NIOCore
import SeededRandom

/// One client's request, and the time that passes after it.
package struct HostileStep: Sendable {
    enum Request: Sendable {
        /// A command's JSON and its input data.
        case command(String, file: [UInt8])
        /// The segments of a decodable message.
        case message(MessageType, version: UInt16, front: [UInt8], data: [UInt8])
    }

    let client: HostileClient
    let request: Request
    let pause: Duration
}

/// A sequence of requests that is determined by a seed and a sequence number, so that it can be replayed
/// alone.
package struct HostileSequence: Sendable {
    package private(set) var steps: [HostileStep] = []

    /// - Parameter files: the cluster's input files, which are sent corrupted.
    package init(seed: UInt64, number: Int, length: Int, on cluster: PreparedCluster) {
        var random = SeededRandom(seed: seed &* 1_000_003 &+ UInt64(bitPattern: Int64(number)))
        var words = HostileCommands(random: SeededRandom(seed: random.next()), files: cluster.files)
        for _ in 0..<length {
            let isCommand = Int.random(in: 0..<3, using: &random) > 0
            steps.append(isCommand ? words.next(&random) : Self.message(&random))
        }
    }

    /// Keeps only the requests with these numbers.
    package mutating func keep(_ numbers: [Int]) {
        steps = numbers.filter(steps.indices.contains).map { steps[$0] }
    }

    static func pause(_ random: inout SeededRandom) -> Duration {
        switch Int.random(in: 0..<40, using: &random) {
        case 0: .seconds(45)
        case 1..<8: .seconds(6)
        case 8..<24: .milliseconds(100)
        default: .zero
        }
    }

    private static func message(_ random: inout SeededRandom) -> HostileStep {
        let seed = MessageSeeds.all[Int.random(in: 0..<MessageSeeds.all.count, using: &random)]
        let mayMost = HostileClient.all.filter { seed.kind.access.admits($0.name.type) }
        let isRightful = Int.random(in: 0..<8, using: &random) > 0 && !mayMost.isEmpty
        let client = (isRightful ? mayMost : HostileClient.all).randomElement(using: &random) ?? .admin
        let (front, data) = damaged(seed, &random)
        return HostileStep(
            client: client,
            request: .message(seed.kind.type, version: seed.version, front: front, data: data),
            pause: pause(&random))
    }

    /// Corrupts a message. An undecodable message never reaches a monitor, so this retries a few times.
    private static func damaged(
        _ seed: MessageSeeds.Seed, _ random: inout SeededRandom
    ) -> (front: [UInt8], data: [UInt8]) {
        for _ in 0..<8 where Int.random(in: 0..<6, using: &random) > 0 {
            let front =
                Int.random(in: 0..<4, using: &random) == 0
                ? random.damage(seed.front) : random.damageInPlace(seed.front)
            let data =
                !seed.data.isEmpty && Bool.random(using: &random)
                ? random.damageInPlace(seed.data) : seed.data
            let message = try? MessageCatalog.decode(
                type: seed.kind.type, version: seed.version, front: ByteBuffer(bytes: front),
                data: ByteBuffer(bytes: data))
            if message != nil { return (front, data) }
        }
        return (seed.front, seed.data)
    }
}

extension HostileStep: CustomStringConvertible {
    package var description: String {
        let text =
            switch request {
            case .command(let json, let file):
                json.prefix(600) + (file.isEmpty ? "" : " with a file of \(file.count) bytes")
            case .message: (try? message()).map { "\($0)".prefix(600) } ?? "an unreadable message"
            }
        return "\(client): \(text), then \(pause)"
    }

    /// - Throws: `CephDecodingError` if the message does not decode, in which case no monitor would receive
    ///   it.
    func message() throws -> any CephMessage {
        switch request {
        case .command(let json, let file):
            MMonCommand(fsid: PreparedCluster.fsid, command: [json], data: ByteBuffer(bytes: file))
        case .message(let type, let version, let front, let data):
            try MessageCatalog.decode(
                type: type, version: version, front: ByteBuffer(bytes: front), data: ByteBuffer(bytes: data),
                features: client.features)
        }
    }
}
