import CephCluster
import CephMessages
import CephPlacement
import TestSupport

// The fixed steps with which the messages to subscribers and daemons are compared. They follow the setup.

extension StepGenerator {
    mutating func deliverySteps() throws -> [DifferentialStep] {
        // A monitor trims no osdmap while PGs are being created.
        let history: [DifferentialStep] =
            ["cache", "coded", "meta", "files"].map { .message(.created(pool: $0), from: 0) }
            + [.mds(.boot(preferring: ""), name: "b"), .trimHistory]
        let routed = Route.allCases.flatMap { route -> [DifferentialStep] in
            [.route(route)] + Self.osdSteps + Self.clientSteps + beaconSteps
        }
        // The OSDs are asked to create the PGs of this pool.
        let newPool = try commands(from: ["osd pool create: pool=fresh pg_num=32"])
        let events = try commands(from: Fixtures.lines("differential/events.txt"))
        return history + [.listen] + events + routed + newPool + [.survey]
    }

    private static var osdSteps: [DifferentialStep] {
        let pg = PGID(pool: 2, seed: 1)
        let events: [OSDEvent] = [
            .alive, .alive, .late(.alive, by: 45), .beacon, .fullness(.nearFull), .fullness([]),
            .pgTemp(pg, [3, 4, 5]), .late(.pgTemp(pg, [3, 4, 5]), by: 45), .late(.pgTemp(pg, []), by: nil),
            .failure(of: 2, .failed), .failure(of: 2, []), .failure(of: 2, [.failed, .immediate]),
            .late(.failure(of: 2, .failed), by: 45), .markMeDown(isDead: false), .markMeDead, .alive, .beacon,
            .late(.boot, by: 45), .boot,
        ]
        return events.map { .message($0, from: 3) } + [.message(.boot, from: 2)]
    }

    private static var clientSteps: [DifferentialStep] {
        let requests: [ClientRequest] = [
            .poolOp(.create, pool: "", name: "brief"), .poolOp(.create, pool: "", name: "brief"),
            .poolOp(.createSnap, pool: "brief", name: "one"),
            .poolOp(.createSnap, pool: "brief", name: "one"),
            .poolOp(.createUnmanagedSnap, pool: "brief"), .poolOp(.deleteSnap, pool: "brief", name: "one"),
            .poolOp(.createUnmanagedSnap, pool: "rbd"), .poolOp(.deleteUnmanagedSnap, pool: "rbd", snap: 2),
            .poolOp(.delete, pool: "brief", name: "delete"), .poolOp(.createSnap, pool: "brief", name: "one"),
            .log("a client's line"),
        ]
        return requests.map { .request($0) }
    }

    /// The steps leave the same daemons in charge as the setup does.
    private var beaconSteps: [DifferentialStep] {
        let mds: [DifferentialStep] = [
            .mds(.advance, name: "a"), .mds(.boot(preferring: ""), name: "c"), .mds(.advance, name: "c"),
            .mds(.report(.doesNotExist), name: "c"), .mds(.report(.active), name: "b"),
            .mds(.boot(preferring: ""), name: "b"),
        ]
        let managers: [DifferentialStep] = [
            .manager(.report, name: "x"), .manager(.start, name: "y"), .manager(.claimActive, name: "y"),
            .manager(.beacon, name: "x"),
        ]
        return mds + managers
            + (hasGateways ? [.gateway(.serve, name: "gw1"), .gateway(.serve, name: "gw3")] : [])
    }
}
