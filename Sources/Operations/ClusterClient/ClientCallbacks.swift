import Messenger

/// The process-wide services that the program provides, so that this module neither prints nor handles signals.
package struct ClientCallbacks: Sendable {
    /// Receives progress messages and warnings. May be called on any thread.
    package let report: @Sendable (String) -> Void
    /// Called when a full copy of a store begins.
    let deferStop: @Sendable () -> (any StopDeferral)?
    /// Examines the monitors when a reply is late, and returns a line for each.
    let diagnose: @Sendable (MonClientConfiguration) async -> [String]

    package init(
        report: @escaping @Sendable (String) -> Void,
        deferStop: @escaping @Sendable () -> (any StopDeferral)?,
        diagnose: @escaping @Sendable (MonClientConfiguration) async -> [String]
    ) {
        self.report = report
        self.deferStop = deferStop
        self.diagnose = diagnose
    }
}

/// Delays a request to stop the program until a monitor has released its resources for a full copy.
package protocol StopDeferral {
    /// Whether the program was asked to stop since the deferral began.
    var isRequested: Bool { get }
    /// Ends the deferral, and carries out any pending request to stop.
    func end()
}
