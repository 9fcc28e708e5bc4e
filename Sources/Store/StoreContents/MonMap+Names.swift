import CephCluster

extension MonMap {
    /// The monitor names in rank order, such as `a, b, c`.
    package var nameList: String { ranks.joined(separator: ", ") }
}
