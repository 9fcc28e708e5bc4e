import CephCluster
import Monitor
import NIOCore
import StatusPage
import WebPort

extension MonitorDaemon {
    /// Listens at `mon_metrics_addr`, and follows the changes of that option from then on.
    func openMetricsPort(serving metrics: NIOLoopBound<Metrics>) async throws {
        let required = steps.requiredMetricsAddress
        let port = MetricsPort(try await openServer(at: required, metrics), at: required) { address in
            do {
                return try await self.openServer(at: address, metrics)
            } catch {
                self.loop.execute { self.warnOfMetrics(error) }
                return nil
            }
        }
        try await loop.submit {
            self.metricsPort = port
            if let options = self.monitor?.options { port.move(to: options.string(.mon_metrics_addr)) }
        }.get()
    }

    private func openServer(at address: String, _ metrics: NIOLoopBound<Metrics>) async throws -> WebServer? {
        let endpoints = try await loop.submit {
            self.endpoints(at: address, metrics.value).map { NIOLoopBound($0, eventLoop: self.loop) }
        }.get()
        guard let endpoints else { return nil }
        return try await steps.openMetrics(at: address, on: loop) { [loop] request in
            loop.submit { endpoints.value.answer(request) }
        }
    }

    private func endpoints(at address: String, _ metrics: Metrics) -> WebEndpoints? {
        guard let monitor else { return nil }
        let isPublic = configuration.commandLine.showsPage
        let audience = WebAddress(address).map { WebAudience(at: $0, isPublic: isPublic) } ?? .nobody
        let page = audience == .nobody ? nil : LivePage(of: monitor, on: loop)
        return WebEndpoints(monitor, metrics, page: page, audience: audience)
    }

    /// Writes to the cluster log too, because the operator who has set the option may be on another host.
    private func warnOfMetrics(_ error: any Error) {
        let line = "mon.\(configuration.id) serves no metrics: \(error)"
        log.note(line, level: -1)
        monitor?.clusterLog(.warn, line)
    }
}
