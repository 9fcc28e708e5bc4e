/// The states of a monitor (`Monitor::STATE_*`).
package enum MemberState: String, Sendable {
    case initializing = "init"
    case probing
    case synchronizing
    case electing
    case leader
    case peon
    case shutdown
}
