import CephCommon
import CephEncoding

/// `ProgressEvent` (src/mon/mon_types.h): a long-running operation that the manager reports, shown by `ceph -s`.
public struct ProgressEvent: Hashable, Sendable {
    public var message: String
    /// The progress, from 0 to 1.
    public var progress: Float
    /// Whether `ceph -s` shows it.
    public var isInStatus: Bool
    public var unknownTail = UnknownTail.none

    public init(message: String = "", progress: Float = 0, isInStatus: Bool = false) {
        self.message = message
        self.progress = progress
        self.isInStatus = isInStatus
    }
}

extension ProgressEvent: CephCodable, CephDumpable, TailKeeping {
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2) { version, body in
            var event = ProgressEvent()
            event.message = try body.decode("message")
            event.progress = try body.decode("progress")
            event.isInStatus = version >= 2 ? try body.decode("add_to_ceph_s") : !event.message.isEmpty
            return event
        }
    }

    /// Encodes version 2, or version 1 for stores that a 14.2 monitor wrote.
    public func encode(into encoder: inout CephEncoder) {
        let isNautilus = encoder.features.areNautilus
        encoder.versioned(isNautilus ? 1 : 2, compatible: 1, tail: unknownTail) { body in
            body.encode(message)
            body.encode(progress)
            if !isNautilus { body.encode(isInStatus) }
        }
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.string("message", message)
        formatter.float("progress", Double(progress))
        formatter.bool("add_to_ceph_s", isInStatus)
    }
}
