import CephEncoding

/// The CRUSH location given at startup. The monmap adopts it once; after that `mon set_location` applies.
struct RequestedLocation {
    var location: CephMap<String, String> = [:]
    /// Whether the monmap has yet to adopt the location.
    var isDue = false
}
