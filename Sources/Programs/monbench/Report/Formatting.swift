import CephCommon
import CephEncoding
import FoundationEssentials
import Messenger
import NIOCore

// `String(format:)` and `JSONSerialization` need all of Foundation, whose ICU data doubles the size of a static program.

extension Double {
    /// The number with this many decimals, right-aligned in `width` columns.
    func fixed(_ decimals: Int32, width: Int = 0) -> String {
        CephNumber.fixed(self, precision: decimals).rightAligned(width)
    }
}

/// Encodes a result as indented JSON, with sorted keys in snake case.
func jsonText(_ value: some Encodable) throws -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
    encoder.keyEncodingStrategy = .convertToSnakeCase
    return String(decoding: try encoder.encode(value), as: UTF8.self)
}

extension MonClientReply {
    /// Decodes the JSON output of a command, whose keys are in snake case.
    func decoded<Value: Decodable>(as type: Value.Type, command: String) throws -> Value {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        guard let value = try? decoder.decode(type, from: Data(output.readableBytesView)) else {
            throw BenchError("cannot decode the reply to \(command): \(status) (\(code))")
        }
        return value
    }
}
