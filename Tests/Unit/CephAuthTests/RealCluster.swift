import CephAuth
import CephCluster
import CephEncoding
import Foundation
import NIOCore
import TestSupport
import Testing

/// A new ceph-mon cluster, and its initial keys.
final class RealCluster {
    let directory: TemporaryDirectory
    let store: String
    let keyring: KeyRing
    let port: UInt16
    private let fsid = UUID().uuidString.lowercased()
    static let now: @Sendable () -> UTime = { UTime(seconds: UInt32(Date().timeIntervalSince1970)) }

    init() throws {
        directory = try TemporaryDirectory()
        store = "\(directory.path)/mon.a"
        port = try CephMonitor.freePort()
        var random = SystemRandomNumberGenerator()
        let created = Self.now()
        let all = ["mds", "mgr", "mon", "osd"].map { ($0, "allow *") }
        let admin = AuthEntityName(.client, "admin")
        let powerless = AuthEntityName(.client, "powerless")
        keyring = KeyRing(
            CephMap(
                [AuthEntityName(.mon), admin, powerless, AuthEntityName(.osd, "0")].map { name in
                    let caps = name == powerless ? [("osd", "allow r")] : all
                    return (name, EntityAuth(key: .generate(now: created, using: &random), capTexts: caps))
                }))
        try keyring.plain.write(toFile: "\(directory.path)/keyring", atomically: true, encoding: .utf8)
    }

    /// Creates a monitor's store.
    /// - Parameter others: the monitors in the monmap other than `a`, with their ports.
    @discardableResult
    func makeStore(others: [(String, UInt16)] = []) throws -> ClusterHarness {
        let members = ([("a", port)] + others).map { (name: $0.0, address: "[v2:127.0.0.1:\($0.1)]") }
        let harness = try ClusterHarness(in: directory, fsid: fsid, addresses: members.map(\.address))
        try harness.makeMonMap(members)
        try harness.makeStore("a")
        return harness
    }

    func startMonitor() throws -> CephMonitor {
        try makeStore()
        return try CephMonitor(dataDirectory: store, known: (fsid, "[v2:127.0.0.1:\(port)]"))
    }

    /// The keys in the store of a stopped monitor.
    func keysInStore() throws -> KeyServer {
        func value(_ key: String) throws -> ByteBuffer {
            let file = "\(directory.path)/value"
            let result = try Program.run(
                "ceph-kvstore-tool", ["leveldb", "\(store)/store.db", "get", "auth", key, "out", file])
            try #require(result.status == 0, "auth/\(key): \(result.errorText)")
            return ByteBuffer(bytes: try Data(contentsOf: URL(fileURLWithPath: file)))
        }
        func number(_ key: String) throws -> UInt64 {
            try CephDecoder.decode(from: value(key))
        }
        let fullVersion = try number("full_latest")
        var full = try CephDecoder.decode(AuthFull.self, from: value("full_\(fullVersion)"))
        for version in stride(from: fullVersion + 1, through: try number("last_committed"), by: 1) {
            try full.apply(CephDecoder.decode(AuthVersion.self, from: value("\(version)")))
        }
        return KeyServer(data: full.keys, keyring: keyring)
    }

    /// The same keys plus rotating keys, as swift-ceph-mon would hold them.
    func keys() throws -> KeyServer {
        var keys = KeyServer(keyring: keyring)
        var random = SystemRandomNumberGenerator()
        keys.data.secrets = keyring.keys
        let update = keys.rotatingUpdate(now: Self.now(), policy: AuthPolicy(), using: &random)
        keys.data.rotatingSecrets = try #require(update).secrets
        return keys
    }

    /// Creates an auth server of this implementation that allows crc mode.
    func server(_ keys: KeyServer) -> MonitorAuthServer {
        MonitorAuthServer(
            MonitorAuthServer.Environment(
                now: Self.now, random: .system,
                policy: {
                    var policy = AuthPolicy()
                    policy.monServiceModes = [.crc]
                    policy.monClusterModes = [.crc]
                    return policy
                }, keys: { keys }, allocateGlobalID: { $0(4711) }))
    }
}
