import CephEncoding
import CephTypes

/// The thing of which somebody wants to know who changed it.
public struct BlameSubject: Hashable, Sendable {
    public enum Kind: String, Sendable, CaseIterable {
        case pool, config, auth
        case configKey = "config-key"
        case flag, crush, rule, profile, osd, fs, module
    }

    /// Why words name nothing that can be asked for.
    public struct Unknown: Error, CustomStringConvertible {
        public let description: String
    }

    public let kind: Kind
    /// `rbd`, `client.nova`; for an option, the section: `osd.1`.
    public let name: String
    /// One part of it: `size`, `debug_ms`, `mon`. Nil for all.
    public let part: String?

    /// - Parameter words: `pool rbd size`
    public init(_ words: [String]) throws(Unknown) {
        guard let first = words.first, let kind = Kind(rawValue: first) else {
            let kinds = Kind.allCases.map(\.rawValue).joined(separator: ", ")
            throw Unknown(description: "'\(words.first ?? "")' is none of \(kinds)")
        }
        let hasParts = [.pool, .config, .auth, .fs, .osd].contains(kind)
        let names = kind == .crush ? 0 : 1
        guard words.count > names, words.count <= 1 + names + (hasParts ? 1 : 0) else {
            throw Unknown(
                description: kind == .crush
                    ? "'crush' takes nothing after it"
                    : "after '\(first)' comes a name\(hasParts ? ", and one part of it" : "")")
        }
        self.kind = kind
        let name = names == 1 ? words[1] : ""
        // `osd.3` and `3` are the same.
        self.name = kind == .osd && name.hasPrefix("osd.") ? String(name.dropFirst(4)) : name
        part = words.count == names + 2 ? words[names + 1] : nil
    }

    /// `pool rbd`
    public var title: String { name.isEmpty ? kind.rawValue : "\(kind.rawValue) \(name)" }

    /// The service whose versions have it.
    var service: String {
        switch kind {
        case .pool, .flag, .crush, .rule, .profile, .osd: "osdmap"
        case .config: "config"
        case .configKey: "kv"
        case .auth: "auth"
        case .fs: "mdsmap"
        case .module: "mgr"
        }
    }
}

/// What a version says of a subject, by the names of its parts.
struct BlameTouch {
    var values: [String: String] = [:]
    /// Parts that went. In a whole state, all that have no value are gone.
    var gone: Set<String> = []
    var isWhole = true
    /// Parts of which a whole state says nothing all the same.
    var silent: Set<String> = []
    /// What was before, if the version tells that too.
    var before: [String: String]?
    /// Whether a change is certain though nothing tells what was before.
    var isChange = false
    var time: UTime?
}
