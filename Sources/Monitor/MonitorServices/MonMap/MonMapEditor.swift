import CephCluster

/// The next monmap, for the services that change it together with their own state.
protocol MonMapEditor: WriteableService {
    var pending: MonMap { get set }
}

extension MonMapService: MonMapEditor {}
