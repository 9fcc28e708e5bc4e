import CephEncoding

/// The syntax of an MDS capability (src/mds/MDSAuthCaps.cc):
///
///     allow * | all | r | rw[f][p][s]  WHERE  [network NET]
///
/// separated by `,` or `;`. The single word `allow` is also valid. Since 18.2, WHERE is
/// `[fsname=NAME] [path=PATH] [root_squash] [uid=N] [gids=N,N…]`. In 16.2 it is either
/// `[path=PATH] uid=N [gids=N,N…]` or `[fsname=NAME] [path=PATH] [root_squash]`.
enum MDSCapSyntax {
    static func check(_ text: String, release: CephRelease) throws(CapSyntaxError) {
        guard text != "allow" else { return }
        var scanner = CapScanner(text)
        scanner.skip(while: CapScanner.isSpace)
        let isList = scanner.list { $0.mdsGrant(release) ? true : nil } != nil
        if isList { scanner.skip(while: CapScanner.isSpace) }
        guard isList, scanner.isAtEnd else {
            // Since 17.2, Ceph attributes any clause that it cannot start to the clause's permission flags.
            guard release >= .quincy, scanner.rest.contains("allow") else {
                throw CapSyntaxError(service: "mds", stoppedAt: scanner.rest, of: text, namesEnd: false)
            }
            throw CapSyntaxError(
                release >= .squid
                    ? "Permission flags in MDS capability string must be '*' or 'all' or must start with 'r'"
                    : "Permission flags in MDS caps must start with 'r' or 'rw' or be '*' or 'all'")
        }
    }
}

extension CapScanner {
    fileprivate mutating func mdsGrant(_ release: CephRelease) -> Bool {
        guard literal("allow"), spaces(), mdsPermissions() else { return false }
        if release >= .reef {
            skipMDSDirectory()
            _ = test { $0.mdsUID() }
            _ = test { $0.mdsGIDs() }
        } else if test({ $0.mdsUID() }) || test({ $0.mdsPath() && $0.mdsUID() }) {
            _ = test { $0.mdsGIDs() }
        } else {
            skipMDSDirectory()
        }
        _ = network()
        return true
    }

    /// Consumes `[fsname=NAME] [path=PATH] [root_squash]`.
    private mutating func skipMDSDirectory() {
        _ = test { $0.mdsKey("fsname") && $0.skip(while: CapScanner.isFileSystemName) }
        _ = test { $0.mdsPath() }
        _ = test { $0.spaces() && $0.literal("root_squash") }
    }

    private mutating func mdsPermissions() -> Bool {
        // A longer token comes before its prefix, in the order in which Ceph tries them.
        let known: [StaticString] = [
            "*", "all", "rwfps", "rwps", "rwfp", "rwfs", "rwp", "rws", "rwf", "rw", "r",
        ]
        return known.contains { literal($0) }
    }

    private mutating func mdsKey(_ keyword: StaticString) -> Bool {
        spaces() && literal(keyword) && literal("=")
    }

    private mutating func mdsPath() -> Bool { mdsKey("path") && string(allowsEmpty: true) != nil }

    private mutating func mdsUID() -> Bool { mdsKey("uid") && number() }

    private mutating func mdsGIDs() -> Bool {
        guard mdsKey("gids"), number() else { return false }
        while test({ $0.literal(",") && $0.number() }) {}
        return true
    }

    /// Consumes a 32-bit decimal number.
    private mutating func number() -> Bool {
        test { scanner in
            scanner.run { (0x30...0x39).contains($0) }.flatMap { UInt32($0) } != nil
        }
    }
}
