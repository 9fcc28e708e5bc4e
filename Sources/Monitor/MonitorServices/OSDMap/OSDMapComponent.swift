import CephPlacement

/// A part of ``OSDMapService`` with one responsibility. A component with state of its own is a class that the
/// service owns; any other is a struct that is made where it is used.
protocol OSDMapComponent: ServiceComponent where Service == OSDMapService {}

// The accessors yield the maps in place. A getter would retain each of a map's dozens of collections, and a
// setter would copy the collection that is changed.
extension OSDMapComponent {
    /// The committed map.
    var map: OSDMap {
        _read { yield service.map }
    }

    /// The leader's next incremental.
    var pending: PendingOSDMap {
        _read { yield service.pending }
        nonmutating _modify { yield &service.pending }
    }

    var settings: OSDMapSettings { service.settings }

    var sessions: any SessionsView { service.dependencies.sessions }
}
