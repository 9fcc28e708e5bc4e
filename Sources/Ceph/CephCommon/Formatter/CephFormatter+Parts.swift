import CephEncoding
import Dispatch
import NIOCore
import Synchronization

// Parallel rendering of long JSON documents.

extension CephFormatter {
    /// Renders members of a top-level JSON object, to be inserted later with ``join(members:)``.
    public static func members(
        isPretty: Bool, release: CephRelease, _ body: (inout CephFormatter) -> Void
    ) -> ByteBuffer {
        var formatter = CephFormatter(json: JSONWriter(pretty: isPretty, isInObject: true), release: release)
        body(&formatter)
        return formatter.output
    }

    /// Writes an array that may have thousands of elements. Long JSON arrays are rendered on several threads.
    public mutating func array<Elements: RandomAccessCollection & Sendable>(
        _ name: String, of elements: Elements,
        _ write: @Sendable (inout CephFormatter, Elements.Element) -> Void
    ) {
        array(name) { list in
            let count = elements.count
            let parts = min(count / Self.worthAThread, Self.mostThreads)
            guard parts > 1, let blank = list.json?.part else {
                for element in elements { write(&list, element) }
                return
            }
            let (release, isStrict) = (list.release, list.isStrict)
            let texts = Mutex(Array(repeating: ByteBuffer(), count: parts))
            DispatchQueue.concurrentPerform(iterations: parts) { part in
                var formatter = CephFormatter(json: blank, release: release, isStrict: isStrict)
                let share = elements.dropFirst(count * part / parts).prefix(
                    count * (part + 1) / parts - count * part / parts)
                for element in share { write(&formatter, element) }
                let text = formatter.output
                texts.withLock { $0[part] = text }
            }
            for text in texts.withLock({ $0 }) { list.join(members: text) }
        }
    }

    private static let worthAThread = 250
    private static let mostThreads = 8
}
