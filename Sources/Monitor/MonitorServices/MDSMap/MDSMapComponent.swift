import CephCluster

/// A part of ``MDSMapService`` with one responsibility.
protocol MDSMapComponent: ServiceComponent where Service == MDSMapService {}

extension MDSMapComponent {
    /// The committed map.
    var map: FSMap { service.map }

    /// The leader's next map.
    var pending: FSMap {
        _read { yield service.pending }
        nonmutating _modify { yield &service.pending }
    }

    var osdMaps: any FileSystemPools { service.osdMaps }
}
