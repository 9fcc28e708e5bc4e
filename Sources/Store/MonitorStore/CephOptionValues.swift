extension Bool {
    /// Parses a boolean in the syntax of Ceph's options.
    init?(cephOption text: String) {
        switch text.lowercased() {
        case "true", "yes", "on", "1": self = true
        case "false", "no", "off", "0": self = false
        default: return nil
        }
    }
}

extension Int {
    /// A number with Ceph's binary suffixes: `8388608`, `8M`, `8Mi`, `8MB`. It must fit into C's `int`, which
    /// some functions of the engines take.
    init?(cephOption text: String) {
        let digits = text.prefix(while: \.isNumber)
        guard let number = Int(digits) else { return nil }
        let units = ["": 0, "B": 0, "K": 10, "M": 20, "G": 30]
        var suffix = text.dropFirst(digits.count)
        if suffix.count > 1 { suffix = suffix.prefix(1) }
        guard let shift = units[suffix.uppercased()] else { return nil }
        let (result, overflow) = number.multipliedReportingOverflow(by: 1 << shift)
        guard !overflow, result <= Int(Int32.max) else { return nil }
        self = result
    }
}

/// Assigns a parsed value to an option.
/// - Returns: false if the value is nil.
func assign<T>(_ value: T?, to option: inout T) -> Bool {
    guard let value else { return false }
    option = value
    return true
}
