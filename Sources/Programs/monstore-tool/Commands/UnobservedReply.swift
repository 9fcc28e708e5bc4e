import CephEncoding
import ClusterArchive
import NIOCore
import StoreContents

/// Marks a reply about a time at which the cluster's quorum and health are unknown.
struct UnobservedReply {
    private static let commands: Set = [
        "status", "health", "quorum_status", "mon stat", "mon_status", "mon dump", "report", "mon ok-to-stop",
        "mon ok-to-rm", "mon ok-to-add-offline",
    ]

    private let time: UnobservedTime

    /// - Returns: nil if the time was observed, or if the command reports neither quorum nor health.
    init?(_ time: UnobservedTime?, command: String) {
        guard let time, Self.commands.contains(command) else { return nil }
        self.time = time
    }

    var warning: String {
        "quorum and health are UNKNOWN from \(time.from.toTheSecond) to \(time.to.toTheSecond) UTC: no commit was "
            + "recorded, so the monitors may have been down. This is the last known state"
    }

    /// Adds the key `unobserved` to a JSON object, because scripts do not read stderr.
    func marked(json: ByteBuffer) -> ByteBuffer {
        let bytes = json.readableBytesView
        guard bytes.first == UInt8(ascii: "{"), bytes.contains(UInt8(ascii: ":")) else { return json }
        var marked = ByteBuffer(cephText: #"{"unobserved":{"from":"\#(time.from)","to":"\#(time.to)"},"#)
        marked.writeBytes(bytes.dropFirst())
        return marked
    }
}
