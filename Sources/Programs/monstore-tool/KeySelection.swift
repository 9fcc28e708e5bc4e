import ArgumentParser
import CephCommands
import CephEncoding
import MonitorStore
import NIOCore
import StoreContents
import SystemSupport
import ToolAdvice

/// The arguments with which the listing commands select keys.
struct KeySelectionArguments: ParsableArguments {
    @Argument(help: "only this prefix, such as osdmap; or one key, such as osdmap/12") var prefix: String?
    @Argument(help: "only this key of the prefix") var key: String?

    func resolved(in reader: any KeyValueReader, _ settings: StoreSettings) throws -> KeySelection {
        try KeySelection(prefix: prefix, key: key, in: reader, settings)
    }
}

/// All keys of a store, those of one prefix, or one key.
struct KeySelection {
    /// Nil for all prefixes.
    private(set) var prefix: String?
    /// Nil for all keys of the prefix.
    private(set) var key: String?

    static let all = KeySelection()

    private init() {}

    /// Takes `PREFIX`, `PREFIX KEY` or `PREFIX/KEY`, all URL-escaped.
    init(prefix word: String?, key: String?, in reader: any KeyValueReader, _ settings: StoreSettings) throws
    {
        guard let word, !word.isEmpty || key != nil else { return }
        prefix = try settings.unescaped(word)
        self.key = try key.map(settings.unescaped)
        // No monitor has a slash in a prefix, but `set` can create one.
        guard key == nil, let slash = word.firstIndex(of: "/"), try !hasKeys(in: reader) else { return }
        let rest = String(word[slash...].dropFirst())
        prefix = try settings.unescaped(String(word[..<slash]))
        self.key = rest.isEmpty ? nil : try settings.unescaped(rest)
    }

    /// The selected key, if it is only one.
    var single: StoreKey? { key.map { StoreKey(prefix ?? "", $0) } }

    /// `the key osdmap/12`, `the prefix 'osdmap'`
    var title: String {
        let name = URLEscape.escape(prefix ?? "")
        return key.map { "the key \(name)/\(URLEscape.escape($0))" } ?? "the prefix '\(name)'"
    }

    func includes(_ operation: StoreTransaction.Operation) -> Bool {
        guard let prefix else { return true }
        guard let key, operation.prefix == prefix else { return operation.prefix == prefix }
        switch operation {
        case .put(let changed, _), .erase(let changed): return changed.key == key
        case .eraseRange(_, let start, let end):
            return !String.precedes(key, start) && String.precedes(key, end)
        case .compact: return false
        }
    }

    /// Calls `body` with the prefix, key and value of each selected key.
    /// - Returns: whether there was any.
    func forEach(
        in reader: any KeyValueReader,
        _ body: (UnsafeRawBufferPointer, UnsafeRawBufferPointer, UnsafeRawBufferPointer) throws -> Void
    ) throws -> Bool {
        if let single {
            guard let value = try reader.value(of: single) else { return false }
            try single.combined.withUnsafeBytes { combined in
                let (prefix, key) = StoreKey.split(combined)
                try value.withUnsafeReadableBytes { try body(prefix, key, $0) }
            }
            return true
        }
        var isFound = false
        try reader.forEach(prefix: prefix) { prefix, key, value in
            isFound = true
            try body(prefix, key, value)
            return true
        }
        return isFound
    }

    /// Says that nothing was selected. A missing key is an error. An empty prefix is none, as in Ceph's tools.
    func reportEmpty(_ message: String) throws {
        guard key == nil else { throw ToolError(.refused, message) }
        Terminal.note(message)
    }

    /// The reason why the store has no selected key, with the next step.
    func explainAbsence(in reader: any KeyValueReader) throws -> String {
        guard let prefix else { return "the store has no keys" }
        let prefixes = try reader.prefixes().map(URLEscape.escape)
        let name = URLEscape.escape(prefix)
        guard !prefixes.contains(name) else {
            return "the store does not have \(title); 'dump-keys \(name)' lists the keys of that prefix"
        }
        let advice = prefixes.suggestion(for: name) ?? "its prefixes are \(prefixes.joined(separator: ", "))"
        return "the store has no key with the prefix '\(name)'" + (prefixes.isEmpty ? "" : "; \(advice)")
    }

    private func hasKeys(in reader: any KeyValueReader) throws -> Bool {
        try reader.makeCursor(beginningWith: StoreKey.range(of: prefix ?? "").from).isValid
    }
}
