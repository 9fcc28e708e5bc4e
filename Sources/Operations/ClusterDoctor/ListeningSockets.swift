import CephEncoding
import SystemSupport

/// Reads from `/proc` the TCP addresses at which a process listens.
enum ListeningSockets {
    /// - Returns: nil if the process cannot be examined.
    static func of(process: Int32) -> [SocketAddress]? {
        let directory = "/proc/\(process)"
        guard let descriptors = try? FileSystem.names(in: "\(directory)/fd") else { return nil }
        let open = Set(descriptors.compactMap { FileSystem.linkTarget(of: "\(directory)/fd/\($0)") })
        guard !open.isEmpty else { return nil }
        let rows = ["tcp", "tcp6"].flatMap { FileSystem.text(of: "\(directory)/net/\($0)")?.byteLines ?? [] }
        return rows.compactMap { row in
            let cells = row.split(separator: " ")
            guard cells.count > 9, cells[3] == listening, open.contains("socket:[\(cells[9])]") else {
                return nil
            }
            return address(cells[1])
        }
    }

    private static let listening: Substring = "0A"

    /// Parses `0100007F:0CE4`. The host consists of 32-bit words in the machine's byte order.
    static func address(_ text: Substring) -> SocketAddress? {
        let parts = text.split(separator: ":")
        guard parts.count == 2, let port = UInt16(parts[1], radix: 16) else { return nil }
        let words = stride(from: 0, to: parts[0].count, by: 8).compactMap {
            UInt32(parts[0].dropFirst($0).prefix(8), radix: 16)?.bigEndian
        }
        guard words.count == 1 else {
            let groups = words.flatMap { [$0 >> 16, $0 & 0xffff] }.map { String($0, radix: 16) }
            return SocketAddress("[\(groups.joined(separator: ":"))]:\(port)")
        }
        let bytes = [24, 16, 8, 0].map { "\(words[0] >> $0 & 0xff)" }
        return SocketAddress("\(bytes.joined(separator: ".")):\(port)")
    }
}
