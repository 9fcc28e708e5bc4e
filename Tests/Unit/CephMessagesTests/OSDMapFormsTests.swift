import CephEncoding
import NIOCore
import Testing

@testable import CephMessages

@Suite struct OSDMapFormsTests {
    /// How often a form was made for these features, one after the other.
    static func made(_ features: [CephFeatures], in forms: OSDMapForms) -> Int {
        var count = 0
        for wanted in features {
            let bytes = ByteBuffer(integer: wanted.rawValue)
            let form = forms.form(for: wanted) {
                count += 1
                return ([:], [7: bytes])
            }
            #expect(form.maps[7] == bytes)
        }
        return count
    }

    @Test func `a form is made once for all who have the same features`() {
        let old = CephFeatures(rawValue: 1)
        let older = CephFeatures(rawValue: 2)
        #expect(Self.made([old, older, old, older, old], in: OSDMapForms()) == 2)
    }

    @Test func `few forms are kept, and none of a message that is not the newest any more`() {
        let forms = OSDMapForms()
        let many = (1...5).map { CephFeatures(rawValue: $0) }
        #expect(Self.made(many, in: forms) == 5)
        #expect(Self.made([many[4], many[1]], in: forms) == 0)
        #expect(Self.made([many[0]], in: forms) == 1)
        forms.retire()
        #expect(Self.made([many[4], many[4]], in: forms) == 2)
    }
}
