import CephCommon
import CephEncoding

/// One argument from the command's JSON (src/common/cmdparse.h: `cmd_vartype`).
package enum CommandValue: Hashable, Sendable {
    case string(String)
    case bool(Bool)
    case int(Int64)
    case float(Double)
    case strings([String])
    case ints([Int64])
    case floats([Double])

    /// The text that capabilities compare (`cmd_vartype_stringify`).
    package var text: String {
        switch self {
        case .string(let text): text
        case .bool(let value): value ? "1" : "0"
        case .int(let value): String(value)
        case .float(let value): CommandValue.text(of: value)
        case .strings(let values): CommandValue.list(values)
        case .ints(let values): CommandValue.list(values.map(String.init))
        case .floats(let values): CommandValue.list(values.map(CommandValue.text(of:)))
        }
    }

    private static func list(_ items: [String]) -> String { "[" + items.joined(separator: ",") + "]" }

    /// Six significant digits, as C++ streams print a double.
    private static func text(of value: Double) -> String { CephNumber.general(value) }
}
