import CephCommon
import CephEncoding

/// Parses the names of OSDs in commands.
enum OSDName {
    struct ParseError: Error {
        let message: String
        let code: Int32
    }

    /// `osd.3` or `3`, as `osd out` and the like accept it (`parse_osd_id`).
    static func parse(_ text: String) -> Result<Int32, ParseError> {
        let digits = text.hasPrefix("osd.") ? String(text.dropFirst(4)) : text
        let number: Int64
        do {
            number = if let plain = Int64(digits) { plain } else { try CephNumberText.integer(digits) }
        } catch {
            return .failure(ParseError(message: error.description, code: -1))
        }
        guard number >= 0, let osd = Int32(exactly: number) else {
            return .failure(ParseError(message: "expected numerical value, got: \(digits)", code: -22))
        }
        guard osd <= 0xffff else {
            return .failure(ParseError(message: "osd id \(osd) is too large", code: -34))
        }
        return .success(osd)
    }
}
