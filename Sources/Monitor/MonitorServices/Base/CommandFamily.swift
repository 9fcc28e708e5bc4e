import CephCommands

/// Related commands of one service, such as those for CRUSH buckets.
///
/// A family is a struct that holds only its service. It is made for each call, which allocates nothing.
protocol CommandFamily: ServiceComponent, SendableMetatype {
    init(service: Service)
    static var commands: [Command<Service>] { get }
}

extension CommandFamily {
    /// A command that reads the service's state.
    static func read(
        _ prefix: String, _ body: @escaping @Sendable (Self, CommandCall) throws -> CommandReply
    ) -> Command<Service> {
        .read(prefix) { service, call in try body(Self(service: service), call) }
    }

    /// A command that changes the service's pending state.
    static func write(
        _ prefix: String, _ body: @escaping @Sendable (Self, CommandCall) throws -> RequestOutcome
    ) -> Command<Service> {
        .write(prefix) { service, call in try body(Self(service: service), call) }
    }
}
