import CephCluster
import CephCommon
import CephEncoding
import CephPlacement

/// The object of a `blame` query, such as a pool or an option.
package struct BlameSubject: Hashable, Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        case pool, config, auth
        case configKey = "config-key"
        case flag, crush, rule, profile, osd, fs, module
    }

    /// The error for arguments that do not name a subject.
    package struct Unknown: Error, CustomStringConvertible {
        package let description: String
    }

    package let kind: Kind
    /// The object's name, such as `rbd` or `client.nova`; for the configuration, a section (`osd.1`) or an option.
    package let name: String
    /// One field of the object, such as `size`, `debug_ms` or `mon`; nil for all fields.
    package let part: String?

    /// - Parameter words: `pool rbd size`
    package init(_ words: [String]) throws(Unknown) {
        guard let first = words.first, let kind = Kind(rawValue: first) else {
            let kinds = Kind.allCases.map(\.rawValue).joined(separator: ", ")
            throw Unknown(description: "unknown kind '\(words.first ?? "")'; choose from: \(kinds)")
        }
        let hasParts = [.pool, .config, .auth, .fs, .osd].contains(kind)
        let names = kind == .crush ? 0 : 1
        guard words.count > names, words.count <= 1 + names + (hasParts ? 1 : 0) else {
            throw Unknown(
                description: kind == .crush
                    ? "'crush' takes no arguments"
                    : "'\(first)' takes a name\(hasParts ? ", and optionally one field" : "")")
        }
        self.kind = kind
        let name = names == 1 ? words[1] : ""
        // `osd.3` and `3` are the same.
        self.name = kind == .osd && name.hasPrefix("osd.") ? String(name.dropFirst(4)) : name
        part = words.count == names + 2 ? words[names + 1] : nil
        if kind == .flag { try Self.require(name, among: Self.flags, as: "flag") }
        if kind == .osd, let part { try Self.require(part, among: Self.osdFields, as: "field") }
    }

    private static let flags =
        ["pause"] + OSDMapFlags(rawValue: .max).names(at: .newest).split(separator: ",").map(String.init)
    private static let osdFields = ["weight", "location", "class", "reweight", "primary-affinity", "exists"]

    private static func require(_ word: String, among known: [String], as noun: String) throws(Unknown) {
        guard !known.contains(word) else { return }
        throw Unknown(description: "unknown \(noun) '\(word)'; choose from: \(known.joined(separator: ", "))")
    }

    /// The kind and name, such as `pool rbd`.
    package var title: String { name.isEmpty ? kind.rawValue : "\(kind.rawValue) \(name)" }

    /// Splits a key of the configuration, such as `osd/host:a/debug_ms`.
    static func option(atKey key: String) -> (section: String, name: String) {
        let (who, name) = ConfigMap.parseKey(key)
        return (who.isEmpty ? "global" : who, name)
    }

    /// Whether the subject is a key of the configuration, its section, or its option in any section.
    func includes(optionKey key: String) -> Bool {
        let option = Self.option(atKey: key)
        func isOption(_ word: String) -> Bool {
            [word, word.replacing("-", with: "_")].contains(option.name)
        }
        // A mask follows its section, as in `client/host:box`.
        let isInSection = option.section == name || option.section.hasPrefix("\(name)/")
        guard let part else { return isInSection || isOption(name) }
        return isInSection && isOption(part)
    }

    /// The Paxos service that stores the subject.
    var service: String {
        switch kind {
        case .pool, .flag, .crush, .rule, .profile, .osd: StorePrefix.osdMap
        case .config: StorePrefix.config
        case .configKey: StorePrefix.keyValues
        case .auth: StorePrefix.auth
        case .fs: StorePrefix.mdsMap
        case .module: StorePrefix.mgr
        }
    }
}

/// The values that one version gives to the subject's fields.
struct BlameTouch {
    var values: [String: String] = [:]
    /// The removed fields. In a full state, every field without a value counts as removed.
    var gone: Set<String> = []
    var isFullState = true
    /// The fields that this version does not record, even if it is a full state.
    var unrecorded: Set<String> = []
    /// The previous values, if the version records them.
    var before: [String: String]?
    /// Whether the version is known to be a change, although the previous values are unknown.
    var isChange = false
    var time: UTime?
}
