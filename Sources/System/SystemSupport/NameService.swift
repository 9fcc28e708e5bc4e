import ByteText
import CLinux
import Glibc

/// Looks up hosts, users and groups in the sources that `nsswitch.conf` names.
///
/// Those sources are shared libraries for the host's C library, and crash a static program that loads them. A static program
/// therefore asks the host's `getent`, and then only the sources that are built in: files and DNS.
package struct NameService: Sendable {
    package static let system: NameService = {
        guard getauxval(UInt(AT_BASE)) == 0 else { return NameService(getent: nil) }
        for (database, sources) in [("hosts", "files dns"), ("passwd", "files"), ("group", "files")] {
            __nss_configure_lookup(database, sources)
        }
        return NameService(getent: ["/usr/bin/getent", "/bin/getent"].first(where: FileSystem.exists))
    }()

    /// Longer than the resolver takes to give up on three name servers, which is 30 s by default.
    private static let timeout = Duration.seconds(60)

    private let getent: String?

    package init(getent: String?) { self.getent = getent }

    /// The distinct addresses of a host name or address, best first, without brackets. Empty if it does not resolve.
    package func addresses(of host: String) -> [String] {
        var found = resolve(host, flags: AI_NUMERICHOST)
        if found.isEmpty {
            found = ask("ahosts", host).flatMap {
                resolve(String($0.prefix { $0 != " " }), flags: AI_NUMERICHOST)
            }
        }
        if found.isEmpty { found = resolve(host, flags: 0) }
        var seen: Set<String> = []
        return found.filter { seen.insert($0).inserted }
    }

    package func user(named name: String) -> (id: UInt32, group: UInt32)? {
        let fields = fields("passwd", name)
        if fields.count > 3, let id = UInt32(fields[2]), let group = UInt32(fields[3]) { return (id, group) }
        return getpwnam(name.cephCString).map { ($0.pointee.pw_uid, $0.pointee.pw_gid) }
    }

    package func name(ofUser id: UInt32) -> String? {
        fields("passwd", "\(id)").first ?? getpwuid(id).map { String(cString: $0.pointee.pw_name) }
    }

    package func group(named name: String) -> UInt32? {
        fields("group", name).dropFirst(2).first.flatMap { UInt32($0) }
            ?? getgrnam(name.cephCString)?.pointee.gr_gid
    }

    private func fields(_ database: String, _ key: String) -> [String] {
        ask(database, key).first?.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
            ?? []
    }

    /// The lines that `getent` prints for a key.
    private func ask(_ database: String, _ key: String) -> [Substring] {
        guard let getent, !key.hasPrefix("-") else { return [] }
        let output = Spawn.outputBytes(of: [getent, database, key], within: Self.timeout)
        return String(cephBytes: output ?? []).split(separator: "\n")
    }

    private func resolve(_ host: String, flags: Int32) -> [String] {
        var hints = addrinfo()
        (hints.ai_socktype, hints.ai_flags) = (Int32(SOCK_STREAM.rawValue), flags)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host.cephCString, nil, &hints, &list) == 0, let list else { return [] }
        defer { freeaddrinfo(list) }
        return sequence(first: list) { $0.pointee.ai_next }.compactMap { entry in
            var text = [UInt8](repeating: 0, count: 128)
            guard
                getnameinfo(
                    entry.pointee.ai_addr, entry.pointee.ai_addrlen, &text, 128, nil, 0, NI_NUMERICHOST) == 0
            else { return nil }
            return String(decoding: text.prefix { $0 != 0 }, as: UTF8.self)
        }
    }
}
