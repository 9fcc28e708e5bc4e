import CephCluster
import CephEncoding
import SeededRandom
import Testing

struct KeyBatchTests {
    @Test("A batch of changes has the same result as its changes one by one", arguments: [1, 33, 400])
    func batch(of count: Int) throws {
        var random = SeededRandom(seed: 1)
        var together = KeyServerData()
        var alone = KeyServerData()
        for _ in 0..<5 {
            let changes = (0..<count).map { number -> KeyServerData.Incremental in
                let type: EntityType = Bool.random(using: &random) ? .client : .osd
                let name = AuthEntityName(type, "\(Int.random(in: 0..<60, using: &random))")
                let auth = EntityAuth(key: CryptoKey(), capTexts: [("mon", "\(number)")])
                return Int.random(in: 0..<3, using: &random) == 0 ? .remove(name, auth) : .add(name, auth)
            }
            try together.apply(all: changes)
            for change in changes { try alone.apply(change) }
            #expect(together.secrets == alone.secrets)
        }
    }
}
