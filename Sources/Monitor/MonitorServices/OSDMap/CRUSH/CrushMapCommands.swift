import CephCommands
import CephEncoding
import CephPlacement
import ConsensusTypes
import NIOCore

/// Commands that export and replace the entire CRUSH map.
struct CrushMapCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd getcrushmap") { handler, call in
            let map = try handler.chosenMap(call).map
            return CommandReply(
                status: String(map.crushVersion),
                output: handler.context.encoded(
                    map.crush, features: handler.context.quorum.terms.features))
        },
        write("osd setcrushmap") { try $0.setCrushMap($1) },
    ]

    func setCrushMap(_ call: CommandCall) throws -> RequestOutcome {
        let crush = try Self.parse(call.input)
        if let prior = try call.arguments.int("prior_version") {
            // This may be a retry of the last change.
            if prior == Int64(next.crushVersion) - 1, encoded(crush) == encoded(next.crush) {
                return .reply(String(next.crushVersion))
            }
            guard prior == Int64(next.crushVersion) else {
                throw CommandError(
                    .operationNotPermitted, "prior_version \(prior) != crush version \(next.crushVersion)")
            }
        }
        try service.crushValidator.checkFeatures(of: crush)
        try checkRules(of: crush)
        try service.crushValidator.smokeTest(crush)
        draft.setCrush(crush, encoded: call.input)
        return .propose(String(next.crushVersion &+ 1))
    }

    private func encoded(_ crush: CrushMap) -> ByteBuffer {
        context.encoded(crush, features: context.quorum.terms.features)
    }

    private static func parse(_ input: ByteBuffer) throws -> CrushMap {
        guard input.readableBytes >= 4 else {
            throw CommandError(.invalid, "Failed to parse crushmap: End of buffer")
        }
        guard input.getInteger(at: input.readerIndex, endianness: .little) == CrushMap.magic else {
            throw CommandError(.invalid, "Failed to parse crushmap: bad magic number: Malformed input")
        }
        do {
            return try CephDecoder.decode(CrushMap.self, from: input, named: "crushmap")
        } catch {
            throw CommandError(.invalid, "Failed to parse crushmap: \(error)")
        }
    }

    /// Checks that every pool's rule exists and fits the pool (`OSDMap::validate_crush_rules`).
    private func checkRules(of crush: CrushMap) throws {
        for (id, pool) in next.pools {
            let number = Int(pool.crushRule)
            guard let rule = crush.rule(number) else {
                throw CommandError(
                    .invalid, "pool \(id) references crush_rule \(number) but it is not present")
            }
            guard context.release >= .quincy || Int(rule.ruleset) == number else {
                throw CommandError(.invalid, "rule \(number) mask ruleset does not match rule id")
            }
            guard rule.suits(erasure: pool.isErasure) else {
                throw CommandError(.invalid, "pool \(id) type does not match rule \(number)")
            }
            // Later releases have no sizes in rules.
            guard context.release < .quincy else { continue }
            guard pool.size >= rule.minSize, pool.size <= rule.maxSize else {
                throw CommandError(
                    .invalid,
                    "pool \(id) size \(pool.size) does not fall within rule \(number) min_size"
                        + " \(rule.minSize) and max_size \(rule.maxSize)")
            }
        }
    }
}
