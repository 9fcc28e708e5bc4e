import CephCluster
import CephCommands
import CephEncoding

/// A family of commands that read or change the monmap.
protocol MonMapCommands: CommandFamily where Service == MonMapService {}

/// The parts that the command families share.
extension MonMapCommands {
    /// A reply for a command that changes nothing and needs no proposal.
    static func unchanged(_ status: String = "") -> RequestOutcome {
        .reply(CommandReply(status: status, text: ""))
    }

    /// The leader's next monmap.
    var pending: MonMap {
        get { service.pending }
        nonmutating set { service.pending = newValue }
    }
}
