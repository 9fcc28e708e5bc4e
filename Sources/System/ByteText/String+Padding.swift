// `String(format:)` and `padding(toLength:)` need all of Foundation, which the programs do not link.
extension String {
    /// Writes a number that is not negative with at least `width` digits.
    package init(zeroPadded number: some BinaryInteger, width: Int, radix: Int = 10) {
        let digits = String(number, radix: radix)
        self = digits.filler("0", width) + digits
    }

    /// The text followed by enough spaces to fill `width` characters.
    package func leftAligned(_ width: Int) -> String { self + filler(" ", width) }

    /// The text preceded by enough spaces to fill `width` characters.
    package func rightAligned(_ width: Int) -> String { filler(" ", width) + self }

    private func filler(_ character: Character, _ width: Int) -> String {
        String(repeating: character, count: Swift.max(0, width - count))
    }
}
