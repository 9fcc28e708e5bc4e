import CephEncoding

/// An OSD capability (src/osd/OSDCap.cc):
///
///     allow WHAT WHERE [network NET]     (or WHERE before WHAT)
///     profile[=]NAME [pool[=]POOL [namespace[=]NAMESPACE]] [network NET]
///
/// separated by `,` or `;`. WHAT is `*`, `all`, `[r][w][x] [class-read] [class-write]` or
/// `class NAME [METHOD]`; WHERE is `[pool[=]POOL] [namespace[=]NAMESPACE] [object_prefix
/// PREFIX]` or `[namespace[=]NAMESPACE] tag APPLICATION KEY=VALUE`.
///
/// OSDs enforce the capability. A monitor only needs to know which pools it allows writing to.
public struct OSDCap: Hashable, Sendable {
    fileprivate struct Clause: Hashable, Sendable {
        var allowsWriting = false
        var scope = Scope()
    }

    fileprivate struct Scope: Hashable, Sendable {
        /// The pool's name; empty for all pools.
        var pool = ""
        /// Whether the clause applies only to pools with an application tag.
        var isTagged = false
        /// Whether the clause applies only to some objects of a pool.
        var isPartial = false
    }

    private let clauses: [Clause]

    /// Reads a capability.
    /// - Throws: ``CapSyntaxError`` with Ceph's error text.
    public init(_ text: String) throws(CapSyntaxError) {
        var scanner = CapScanner(text)
        scanner.skip(while: CapScanner.isSpace)
        let clauses = scanner.list(blanks: false) { $0.osdClause() }
        if clauses != nil { scanner.skip(while: CapScanner.isSpace) }
        guard let clauses, scanner.isAtEnd else {
            throw CapSyntaxError(service: "osd", stoppedAt: scanner.rest, of: text, namesEnd: false)
        }
        self.clauses = clauses
    }

    /// Whether the capability allows writing to all or part of a pool, which is required to take snapshots
    /// there (`is_osd_writable`). Clauses that select pools by application tag are ignored.
    /// - Parameter pool: nil for a pool that does not exist, which only a capability for all pools covers.
    public func allowsWriting(toPool pool: String?) -> Bool {
        clauses.contains { clause in
            let scope = clause.scope
            guard clause.allowsWriting, !scope.isTagged else { return false }
            guard let pool else { return scope.pool.isEmpty && !scope.isPartial }
            return scope.pool.isEmpty || scope.pool == pool
        }
    }
}

extension CapScanner {
    fileprivate mutating func osdClause() -> OSDCap.Clause? {
        skipBlanks()
        let clause =
            attempt { scanner -> OSDCap.Clause? in
                guard scanner.literal("allow"), let allowsWriting = scanner.osdSpec() else { return nil }
                return OSDCap.Clause(allowsWriting: allowsWriting, scope: scanner.osdMatch())
            }
            ?? attempt { scanner -> OSDCap.Clause? in
                guard scanner.literal("allow") else { return nil }
                let scope = scanner.osdMatch()
                return scanner.osdSpec().map { OSDCap.Clause(allowsWriting: $0, scope: scope) }
            } ?? attempt { $0.osdProfile() }
        guard let clause else { return nil }
        _ = test { $0.white("network") && $0.whiteSpace() && $0.skip(while: CapScanner.isNetwork) }
        skipBlanks()
        return clause
    }

    private mutating func skipBlanks() { skip { $0 == 0x20 || $0 == 0x09 } }

    /// Consumes white space. This grammar accepts every character that C's `isspace` does.
    private mutating func whiteSpace() -> Bool { skip(while: CapScanner.isSpace) }

    /// Consumes white space followed by `keyword`.
    private mutating func white(_ keyword: StaticString) -> Bool { whiteSpace() && literal(keyword) }

    private mutating func whiteKey(_ keyword: StaticString) -> Bool {
        white(keyword) && (literal("=") || whiteSpace())
    }

    private mutating func wildcard() -> Bool { literal("*") || literal("all") }

    private mutating func wildcardOrString() -> Bool { wildcard() || string() != nil }

    /// Parses the permissions of a clause.
    /// - Returns: whether they allow writing; nil if there are no permissions at this position.
    private mutating func osdSpec() -> Bool? {
        if test({ $0.whiteSpace() && $0.wildcard() }) { return true }
        let letters = attempt { $0.whiteSpace() ? $0.permissionLetters() : nil }
        let classRead = test { $0.white("class-read") }
        let classWrite = test { $0.white("class-write") }
        if letters != nil || classRead || classWrite { return letters ?? false }
        guard test({ $0.white("class") && $0.whiteSpace() && $0.string() != nil }) else { return nil }
        _ = test { $0.whiteSpace() && $0.string() != nil }
        return false
    }

    /// Consumes permission letters.
    /// - Returns: whether they include `w`; nil if there are no letters.
    private mutating func permissionLetters() -> Bool? {
        let read = literal("r")
        let write = literal("w")
        let execute = literal("x")
        return read || write || execute ? write : nil
    }

    /// Parses the first alternative that matches. The last alternative also matches the empty string.
    private mutating func osdMatch() -> OSDCap.Scope {
        if test({ $0.poolTag() }) || test({ $0.namespace() && $0.poolTag() }) {
            return OSDCap.Scope(isTagged: true)
        }
        var scope = poolAndNamespace()
        if test({ $0.white("object_prefix") && $0.whiteSpace() && $0.string() != nil }) {
            scope.isPartial = true
        }
        return scope
    }

    private mutating func poolAndNamespace() -> OSDCap.Scope {
        let pool = attempt { $0.whiteKey("pool") ? $0.string() : nil } ?? ""
        return OSDCap.Scope(pool: pool, isPartial: test { $0.namespace() })
    }

    private mutating func poolTag() -> Bool {
        guard white("tag"), whiteSpace(), string() != nil, whiteSpace(), wildcardOrString() else {
            return false
        }
        _ = whiteSpace()
        guard literal("=") else { return false }
        _ = whiteSpace()
        return wildcardOrString()
    }

    private mutating func namespace() -> Bool {
        guard whiteKey("namespace"), string(allowsEmpty: true) != nil else { return false }
        _ = literal("*")
        return true
    }

    private mutating func osdProfile() -> OSDCap.Clause? {
        guard literal("profile"), literal("=") || whiteSpace(), let name = string() else { return nil }
        return OSDCap.Clause(allowsWriting: name == "rbd" || name == "read-write", scope: poolAndNamespace())
    }
}
