/// The claims of the requests that have changed the pending OSD map.
struct PendingClaims {
    private var parts: Set<RoundClaim.Part> = []
    private var isExclusive = false
    private var isEmpty = true
    /// How many of the round's requests have been added.
    private var count = 0

    /// - Parameter requests: all requests of the round so far, in order.
    mutating func update(with requests: [Request]) {
        for claim in requests.dropFirst(count).compactMap(RoundClaim.init) {
            isEmpty = false
            switch claim {
            case .exclusive: isExclusive = true
            case .parts(let claimed): parts.formUnion(claimed)
            }
        }
        count = requests.count
    }

    func conflicts(with claim: RoundClaim) -> Bool {
        guard case .parts(let claimed) = claim else { return !isEmpty }
        return isExclusive || !parts.isDisjoint(with: claimed)
    }
}
