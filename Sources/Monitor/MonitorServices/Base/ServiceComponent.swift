import MonitorStore

/// A part of a service that is too large for one type.
protocol ServiceComponent {
    associatedtype Service: PaxosService
    var service: Service { get }
}

extension ServiceComponent {
    var context: any ServiceContext { service.context }
    var environment: any Environment { service.environment }
    var store: any KeyValueReader { service.store }
}
