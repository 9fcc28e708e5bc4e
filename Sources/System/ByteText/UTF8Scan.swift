extension Span<UInt8> {
    /// Returns the length of the scalar at `index`, or 0 if the byte there does not start valid UTF-8.
    func scalarLength(at index: Int) -> Int {
        let first = self[index]
        guard first >= 0x80 else { return 1 }
        let length: Int
        // The valid second bytes: no overlong forms, no surrogates, and nothing above U+10FFFF.
        var second: ClosedRange<UInt8> = 0x80...0xBF
        switch first {
        case 0xC2..<0xE0: length = 2
        case 0xE0..<0xF0:
            length = 3
            if first == 0xE0 { second = 0xA0...0xBF }
            if first == 0xED { second = 0x80...0x9F }
        case 0xF0...0xF4:
            length = 4
            if first == 0xF0 { second = 0x90...0xBF }
            if first == 0xF4 { second = 0x80...0x8F }
        default: return 0
        }
        guard index + length <= count, second.contains(self[index + 1]),
            ((index + 2)..<(index + length)).allSatisfy({ self[$0] & 0xC0 == 0x80 })
        else { return 0 }
        // A scalar in the escape range must itself be escaped.
        let isReserved = first == 0xF4 && self[index + 1] == 0x8F && self[index + 2] >= 0xBC
        return isReserved ? 0 : length
    }
}
