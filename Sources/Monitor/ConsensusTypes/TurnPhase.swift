/// The phases that run after a turn's requests, in this order.
package enum TurnPhase: Int, CaseIterable {
    /// Services encode their pending states; Paxos opens a round.
    case encode, propose
    /// A peon handles the leader's messages that it held during a write.
    case follow
    /// Updates are sent to subscribers.
    case publish
}
