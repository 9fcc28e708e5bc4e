/// The conditions under which a request may see the committed state. They are fixed when the request arrives.
package struct ReadTicket {
    package let epoch: UInt32
    /// The newest version that any member of this quorum may have acknowledged by then.
    package let version: UInt64
    /// The first round of confirmations that begins afterwards; 0 if none is needed.
    package let round: UInt64

    package init(epoch: UInt32, version: UInt64, round: UInt64) {
        self.epoch = epoch
        self.version = version
        self.round = round
    }
}
