/// Finds the part of a turn that took longest.
package struct TurnProfile {
    package enum Part: CustomStringConvertible {
        case event
        /// A message, by its type or its command.
        case message(Any.Type)
        case command(String)
        case step(String, of: String)

        package var description: String {
            switch self {
            case .event: "a timer or a store write"
            case .message(let type): "a message of type \(type)"
            case .command(let prefix): "the command `\(prefix)`"
            case .step(let step, let owner): "\(step) of \(owner)"
            }
        }
    }

    package let began: Duration
    private var current: (part: Part, began: Duration)
    package private(set) var longest = (part: Part.event, time: Duration.zero)

    package init(at now: Duration) { (began, current) = (now, (.event, now)) }

    /// Ends the current part, and begins another.
    package mutating func begin(_ part: Part, at now: Duration) {
        if now - current.began > longest.time { longest = (current.part, now - current.began) }
        current = (part, now)
    }
}
