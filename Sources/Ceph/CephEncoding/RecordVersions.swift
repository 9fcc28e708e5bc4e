/// The version of a record that each release writes, oldest first: `[.nautilus: 8, .octopus: 12, .reef: 13]`.
/// A release that is not listed writes the same version as the listed release before it.
public struct RecordVersions: ExpressibleByDictionaryLiteral, Sendable {
    private let steps: [(release: CephRelease, version: UInt8)]

    /// - Parameter steps: from the oldest release to the newest.
    public init(dictionaryLiteral steps: (CephRelease, UInt8)...) {
        self.steps = steps.map { (release: $0.0, version: $0.1) }
    }

    /// The version that a release writes. Releases before the first step write the first step's version.
    public subscript(release: CephRelease) -> UInt8 {
        (steps.last { $0.release <= release } ?? steps.first)?.version ?? 1
    }

    /// The newest supported version.
    public var newest: UInt8 { steps.last?.version ?? 1 }
}

extension CephEncoder {
    /// Writes an envelope in the version for the encoder's release, followed by the fields that the decoder
    /// did not know.
    public mutating func versioned(
        _ versions: RecordVersions, compatible: UInt8, tail: UnknownTail = .none,
        _ body: (inout CephEncoder) -> Void
    ) {
        versioned(versions[level], compatible: compatible, tail: tail, body)
    }
}
