/// Faults that make a monitor's clocks, timeouts or connection attempts give a false picture.
extension Simulation {
    func injectMisleading(_ fault: PlannedFault, on host: SimulatedHost) {
        switch fault.kind {
        case .stalls:
            repeating(every: fault.stall * 10 / 3, for: fault.span) {
                host.pausedUntil = max(host.pausedUntil, $0.now + fault.stall)
            }
        case .freeze: freeze(host, for: fault.span)
        case .wrongClock:
            let error: Int64 = (fault.amount % 2 == 0 ? 1 : -1) * 86_400_000_000_000
            host.clockError += error
            later(fault.span) { _ in host.clockError -= error }
        default:
            repeating(every: 2_000_000_000, for: fault.span) { $0.network.refuseConnections(to: host) }
            later(fault.span) { $0.network.openAll() }
        }
    }

    private func repeating(every period: Int64, for span: Int64, _ action: @escaping (Simulation) -> Void) {
        for delay in stride(from: 0, to: span, by: Int(period)) { later(delay, action) }
    }

    private func freeze(_ host: SimulatedHost, for span: Int64) {
        guard host.pausedUntil <= now, host.frozenSince == nil else { return }
        host.pausedUntil = now + span
        host.frozenSince = now
        network.keepsStuck = false
        for other in hosts where other !== host { network.block(other.index, host.index) }
        later(span) {
            host.thaw(at: $0.now)
            $0.network.openAll()
        }
    }
}
