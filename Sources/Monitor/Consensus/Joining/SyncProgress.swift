import CephCommon
import CephEncoding
import ConsensusTypes
import ToolAdvice

/// How far a store sync has come. The provider does not announce the total.
struct SyncProgress {
    let source: String
    let began: Duration
    var bytes = 0

    func text(at now: Duration, lastChunk: Duration) -> String {
        let seconds = max((now - began).components.seconds, 1)
        let silence = (now - lastChunk).components.seconds
        let done = "\(CephUnits.bytes(UInt64(bytes))) from \(source) in \(seconds) s"
        guard silence >= 10 else { return "\(done), \(CephUnits.bytes(UInt64(bytes) / UInt64(seconds)))/s" }
        return
            "\(done), but nothing for \(silence) s; a disk may be stalled, or large packets are lost (MTU). Run '\(ToolCommand.doctor)'"
    }
}

extension QuorumMember {
    package func dumpSync(to formatter: inout CephFormatter) { sync.dump(to: &formatter) }

    /// Writes what `monctl doctor` needs besides `mon_status`.
    package func dumpDiagnosis(to formatter: inout CephFormatter) {
        formatter.stream("time", environment.now)
        formatter.string("release", program.newest.name)
        formatter.float("sync_seconds", environment.diskActivity.syncTime.inSeconds)
    }
}
