import CephEncoding
import NIOCore
import Testing

@testable import CephMessages

@Suite struct OSDMapFormsTests {
    /// The number of times that maps are re-encoded for this sequence of features.
    static func made(_ features: [CephFeatures], in forms: OSDMapForms) -> Int {
        var count = 0
        for wanted in features {
            let bytes = ByteBuffer(integer: wanted.rawValue)
            let form = forms.form(for: wanted) {
                count += 1
                return (bytes, MOSDMap.current)
            }
            #expect(form.front == bytes)
        }
        return count
    }

    @Test func `maps are re-encoded once for all peers with the same features`() {
        let old = CephFeatures(rawValue: 1)
        let older = CephFeatures(rawValue: 2)
        #expect(Self.made([old, older, old, older, old], in: OSDMapForms()) == 2)
    }

    @Test func `the cache is bounded, and a retired message caches nothing`() {
        let forms = OSDMapForms()
        let many = (1...6).map { CephFeatures(rawValue: $0) }
        #expect(Self.made(many, in: forms) == 6)
        #expect(Self.made([many[4], many[1]], in: forms) == 0)
        #expect(Self.made([many[0]], in: forms) == 1)
        forms.retire()
        #expect(Self.made([many[4], many[4]], in: forms) == 2)
    }
}
