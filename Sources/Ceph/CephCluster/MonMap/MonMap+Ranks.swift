extension MonMap {
    /// Moves a monitor to another rank, shifting the monitors in between by one. An invalid rank changes
    /// nothing.
    public mutating func setRank(_ rank: Int, of name: String) {
        guard let old = self.rank(of: name), ranks.indices.contains(rank), old != rank else { return }
        ranks.remove(at: old)
        ranks.insert(name, at: rank)
    }
}
