import CephEncoding
import CephTypes

// Changes of the CRUSH map by commands.

/// Ends a CRUSH edit with a reply and no change. A reply that refers to pending changes waits for their commit.
struct CrushUnchanged: Error {
    let words: String
    var isPending = false
}

extension OSDMapService {
    /// Whether the next epoch changes the CRUSH map.
    var hasPendingCrush: Bool { pending.crush.readableBytes > 0 }

    /// Changes the CRUSH map on top of what is pending.
    /// - Parameter body: returns the status text to send after the commit. If it throws, nothing changes.
    func changeCrush(_ body: (inout CrushMap) throws -> String) throws -> RequestOutcome {
        do {
            var crush = try pendingCrush()
            let words = try body(&crush)
            setPendingCrush(crush)
            return .propose(words)
        } catch let unchanged as CrushUnchanged {
            return unchanged.isPending ? .propose(unchanged.words) : .say(unchanged.words)
        }
    }

    /// Checks that the cluster's clients and daemons can use a CRUSH map (`validate_crush_against_features`).
    func checkFeatures(of crush: CrushMap) throws {
        var incremental = pending
        incremental.crush = monitor.encoded(crush, features: monitor.quorumConnectionFeatures)
        let next = try map.applying(incremental)
        let required = next.requireMinCompatClient
        guard required == .unknown || next.minCompatClient <= required else {
            throw CommandError(
                .invalid,
                "new crush map requires client version \(next.minCompatClient) but"
                    + " require_min_compat_client is \(required)")
        }
        let features = next.requiredFeatures(of: .mon).features.union(
            next.requiredFeatures(of: .osd).features)
        do {
            try checkClusterFeatures(features)
        } catch let error as CommandError {
            throw CommandError(.invalid, "Could not change CRUSH: \(error.status)")
        } catch is Retry {
            throw CommandError(.invalid, "Could not change CRUSH: ")
        }
    }

    /// `osd_crush_update_weight_set`: whether changes of weights also apply to weight sets.
    var updatesWeightSets: Bool { monitor.options.bool("osd_crush_update_weight_set") }

    /// Parses a location such as `host=a root=default`, stopping at the first word in another format (`parse_loc_map`).
    static func location(_ call: CommandCall) throws -> CrushMap.Location {
        var location = CrushMap.Location()
        for word in try call.arguments.strings("args") {
            guard let equals = word.firstIndex(of: "=") else { break }
            let name = String(word[word.index(after: equals)...])
            guard !name.isEmpty else { break }
            location[String(word[..<equals])] = name
        }
        return location
    }

    /// A weight as a C++ stream prints it, with six digits.
    static func text(ofWeight weight: Double) -> String { CommandValue.float(weight).text }
}

extension CommandError {
    init(_ error: CrushEditError) {
        let number: ErrorNumber =
            switch error.code {
            case .exists: .exists
            case .notFound: .noEntry
            case .invalid: .invalid
            case .busy: .busy
            case .notEmpty: .notEmpty
            case .outOfRange: error.reason.hasSuffix(CrushEditError.noSpace) ? .noSpace : .outOfRange
            case .loop: .tooManyLinks
            case .overflow: .overflow
            }
        self.init(number, error.reason)
    }

    init(erasureCode error: ErasureCodeError) {
        if error.description.isEmpty, let number = ErrorNumber(rawValue: error.errno) {
            self = .plain(number)
        } else {
            self.init(code: -error.errno, error.description)
        }
    }

    /// Converts a CRUSH error to a command error that has only the text of its errno.
    static func number(_ error: CrushEditError) -> CommandError {
        .plain(ErrorNumber(rawValue: -CommandError(error).code) ?? .invalid)
    }
}

/// Runs `body`, and turns errors of `CrushMap` into replies without text: Ceph prints the number alone.
func withPlainCrushErrors<R>(_ body: () throws -> R) throws -> R {
    do {
        return try body()
    } catch let error as CrushEditError {
        throw CommandError.number(error)
    }
}

/// Runs `body`, and turns errors of `CrushMap` into replies with the text that `words` builds.
func withCrushErrors<R>(_ words: (CommandError) -> String, _ body: () throws -> R) throws -> R {
    do {
        return try body()
    } catch let error as CrushEditError {
        let plain = CommandError.number(error)
        throw CommandError(ErrorNumber(rawValue: -plain.code) ?? .invalid, words(plain))
    }
}
