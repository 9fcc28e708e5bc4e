import NIOCore

/// The encoded feature maps that peons attach to their lease acknowledgements, for `ceph features`.
package struct FeatureMapReports {
    /// On the leader: each peon's last report, by rank.
    package private(set) var byPeon: [Int: ByteBuffer] = [:]
    /// On a peon: its last report, and when it was computed.
    private var own: (bytes: ByteBuffer, time: Duration)?

    package mutating func take(_ report: ByteBuffer, from peon: Int) {
        if report.readableBytes > 0 { byPeon[peon] = report }
    }

    mutating func forgetPeons() { byPeon = [:] }

    /// Returns this peon's report. It is cached for a second, because recomputing it for every commit would
    /// be expensive.
    mutating func ownReport(at now: Duration, compute: () -> ByteBuffer) -> ByteBuffer {
        if let own, now < own.time + .seconds(1) { return own.bytes }
        let bytes = compute()
        own = (bytes, now)
        return bytes
    }
}
