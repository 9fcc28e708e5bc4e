/// A sentence for the operator from code that does not know the path of the store. The program supplies the path when it prints
/// the sentence, and each interpolated ``ToolCommand`` then names it.
package struct Advice: Hashable, Sendable {
    private enum Part: Hashable, Sendable {
        case text(String)
        case command(ToolCommand)
    }

    private var parts: [Part] = []

    /// The sentence for the store at `path`; with a placeholder if that is nil.
    package func text(for path: String?) -> String {
        let texts = parts.map { part in
            switch part {
            case .text(let text): text
            case .command(let command): command.on(path)
            }
        }
        return texts.joined()
    }

    package static func + (left: Advice, right: Advice) -> Advice { Advice(parts: left.parts + right.parts) }
}

extension Advice: ExpressibleByStringInterpolation, StringInterpolationProtocol {
    package init(stringLiteral text: String) { parts = [.text(text)] }
    package init(stringInterpolation advice: Advice) { self = advice }
    package init(literalCapacity: Int, interpolationCount: Int) {}

    package mutating func appendLiteral(_ text: String) { parts.append(.text(text)) }
    package mutating func appendInterpolation(_ command: ToolCommand) { parts.append(.command(command)) }
    package mutating func appendInterpolation(_ advice: Advice) { parts += advice.parts }
    package mutating func appendInterpolation(_ value: some Any) { parts.append(.text("\(value)")) }
}

extension Advice: CustomStringConvertible {
    package var description: String { text(for: nil) }
}
