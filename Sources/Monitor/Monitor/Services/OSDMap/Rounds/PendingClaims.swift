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

extension OSDMapService {
    /// Defers a request to the next round if its claim conflicts with a pending change.
    func admit(_ claim: RoundClaim) throws(Retry) {
        pendingClaims.update(with: changers)
        // These waiters are woken in order and before later arrivals, so none of them starves.
        if pendingClaims.conflicts(with: claim) { throw .whenReadable(self, lastCommitted + 1) }
    }

    /// For commands of other services that validate against the committed pools, and then change them.
    func mustHaveSettledPools() throws(Retry) {
        try mustBeWriteable()
        try admit(.parts([]))
    }
}
