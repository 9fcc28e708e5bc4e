import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Messenger
import NIOCore

/// Fills an empty cluster with running OSDs that hold 100 PG replicas each.
@MainActor struct FleetSetup {
    let fleet: Fleet
    private var admin: FleetSession { fleet.admin }

    func run() async throws {
        guard fleet.map.osdCount == 0, fleet.map.pools.isEmpty else {
            throw BenchError(
                "the cluster already has OSDs or pools; run this benchmark on an empty test cluster")
        }
        try await admin.command("osd set-require-min-compat-client", #""version":"luminous""#)
        try await concurrently(0..<fleet.layout.osds, width: 1000) { _ in
            let uuid = CephUUID(high: .random(in: 1...UInt64.max), low: .random(in: 1...UInt64.max))
            try await admin.command("osd create", #""uuid":"\#(uuid)""#)
        }
        try await admin.command("osd setcrushmap", input: fleet.layout.crush().encoded())
        try await fleet.catchUp()
        fleet.adoptOSDs(keys: try await importKeys())
        for first in stride(from: 0, to: fleet.osds.count, by: 1000) {
            try await concurrently(fleet.osds[first...].prefix(1000), width: 100) {
                try await $0.start(isQuick: true)
            }
            try await fleet.settle()
        }
        try await createPools()
        try await fleet.catchUp()
        fleet.pgs.move(to: FleetPGs.placement(in: fleet.map), backfilling: false)
    }

    /// All OSDs get one secret, which the monitors generate with a cipher that they accept.
    private func importKeys() async throws -> KeyRing {
        let reply = try await admin.command(
            "auth get-or-create", #""entity":"osd.0","caps":["mon","allow profile osd"]"#)
        guard let key = try KeyRing(bytes: reply.output).keys.first?.value.key else {
            throw BenchError("auth get-or-create returned no key for osd.0")
        }
        let text = (0..<fleet.layout.osds).map {
            "[osd.\($0)]\nkey = \(key)\ncaps mon = \"allow profile osd\"\n"
        }.joined()
        try await admin.command("auth import", input: ByteBuffer(cephText: text))
        try await admin.waitForPeons()
        return try KeyRing(text: text)
    }

    /// Pools are created small and then split, as a manager would do it.
    private func createPools() async throws {
        let total = Int(fleet.layout.osds) * 100 / 3
        try await concurrently(stride(from: 0, to: total, by: 65536)) { first in
            let (name, count) = ("data\(first / 65536)", min(total - first, 65536))
            try await admin.command(
                "osd pool create",
                #""pool":"\#(name)","pg_num":\#(min(count, 32)),"size":3,"pool_type":"replicated","autoscale_mode":"off""#
            )
            try await waitUntil {
                fleet.map.pool(named: name).flatMap { fleet.map.pools[$0] }?.flags.contains(.creating)
                    == false
            }
            for variable in ["pg_num", "pg_num_actual", "pgp_num_actual"] {
                try await admin.command(
                    "osd pool set", #""pool":"\#(name)","var":"\#(variable)","val":"\#(count)""#)
            }
        }
    }
}
