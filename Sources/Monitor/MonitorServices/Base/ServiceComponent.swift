import ConsensusTypes
import StoreModel

/// A part of a service that is too large for one type.
protocol ServiceComponent {
    associatedtype Service: PaxosService
    var service: Service { get }
}

extension ServiceComponent {
    var context: ServiceContext { service.context }
    var environment: any BasicEnvironment { service.environment }
    var store: any KeyValueReader { service.store }
}
