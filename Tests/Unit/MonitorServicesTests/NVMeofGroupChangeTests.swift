import CephCluster
import CephEncoding
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests the state changes of one gateway group, without a monitor.
@Suite struct NVMeofGroupChangeTests {
    /// A group's state after each change, and the clients that were blocklisted.
    private final class Group {
        var gateways: CephMap<String, NVMeofGateway> = [:]
        var timers: CephMap<String, NVMeofTimers.Gateway> = [:]
        var disasters: CephMap<String, Bool> = [:]
        var now = UInt64(1_700_000_000_000)
        var osdEpoch = UInt32(10)
        var blocklisted: [EntityAddress] = []
        var relocatesToAnyLocation = false

        @discardableResult
        func change<R>(allowsFailover: Bool = true, _ body: (inout NVMeofGroupChange) throws -> R) rethrows
            -> R
        {
            var change = NVMeofGroupChange(
                gateways: gateways, timers: timers, disasters: disasters, now: now,
                allowsFailover: allowsFailover
            ) { addresses in
                self.blocklisted += addresses
                self.osdEpoch += 1
                return self.osdEpoch
            }
            change.relocatesToAnyLocation = relocatesToAnyLocation
            defer { (gateways, timers, disasters) = (change.gateways, change.timers, change.disasters) }
            return try body(&change)
        }

        /// Creates active gateways, each with a RADOS client and its own ANA group.
        init(_ names: [String], locations: [String] = []) throws {
            for name in names { #expect(try change { try $0.create(name) }) }
            for (name, location) in zip(names, locations) {
                try change { try $0.setLocation(location, of: name) }
            }
            names.forEach { serve($0) }
            for _ in 0..<names.count { settle() }
        }

        /// A beacon of a gateway that knows the newest maps.
        func serve(_ name: String) {
            var namespace = NVMeofSubsystem.Namespace()
            namespace.groupID = (gateways[name]?.groupID ?? 0) + 1
            namespace.nonce = "127.0.0.1:0/\(namespace.groupID)"
            var subsystem = NVMeofSubsystem()
            subsystem.name = "nqn"
            subsystem.listeners = [NVMeofSubsystem.Listener()]
            subsystem.namespaces = [namespace]
            gateways[name]?.subsystems = [subsystem]
            gateways[name]?.isUpToDate = true
            change { $0.gatewayIsAlive(name, osdEpoch: osdEpoch) }
        }

        /// Advances the clock past the failback delay.
        func settle() {
            now += 4000
            change {
                $0.expireTimers()
                $0.tidyUp()
            }
        }

        /// Which gateway serves each ANA group; - for none.
        var places: String {
            let groups = Set(gateways.values.map(\.groupID)).sorted()
            return groups.map { group in
                gateways.filter { $0.value.states[group] == .active }.map(\.key).joined(separator: "+")
            }.map { $0.isEmpty ? "-" : $0 }.joined(separator: " ")
        }
    }

    @Test func `a dead gateway's groups fail over once its clients are blocklisted, and fail back`() throws {
        let group = try Group(["a", "b", "c"])
        #expect(group.places == "a b c")

        group.change { $0.gatewayWentDown("a") }
        #expect(group.places == "- b c")
        #expect(group.gateways["b"]?.states[0] == .awaitsBlocklist)
        #expect(group.blocklisted == [try #require(EntityAddress("127.0.0.1:0/1"))])
        // An older OSD map still lets the old gateway's clients write.
        group.change { $0.gatewayIsAlive("b", osdEpoch: 10) }
        #expect(group.places == "- b c")
        group.change { $0.gatewayIsAlive("b", osdEpoch: 11) }
        #expect(group.places == "b b c")

        group.serve("a")
        #expect(group.gateways["b"]?.states[0] == .returns && group.gateways["a"]?.states[0] == .awaitsReturn)
        #expect(group.places == "- b c")
        group.settle()
        #expect(group.places == "a b c")
        #expect(group.blocklisted.count == 1)
    }

    @Test func `an ANA group waits for a busy gateway of its location instead of moving to another`() throws {
        let group = try Group(["a", "b", "c", "d"], locations: ["east", "east", "west", "east"])
        group.change { $0.gatewayWentDown("d") }
        group.serve("a")
        try #require(group.places == "a b c a")
        group.change { $0.gatewayWentDown("a") }
        #expect(group.gateways["c"]?.states[3] == .standby)
        group.serve("b")
        group.settle()
        group.serve("b")
        #expect(group.places == "b b c b")
    }

    @Test func `a failback waits until the gateway has the newest map`() throws {
        let group = try Group(["a", "b"])
        group.change { $0.gatewayWentDown("a") }
        group.serve("b")
        #expect(group.places == "b b")
        group.serve("a")
        group.gateways["b"]?.isUpToDate = false
        group.settle()
        #expect(group.gateways["b"]?.states[0] == .returns)
        group.gateways["b"]?.isUpToDate = true
        group.settle()
        #expect(group.places == "a b")
    }

    @Test func `groups go to the gateway with the fewest, and to none while no other serves`() throws {
        let group = try Group(["a", "b", "c", "d"])
        group.change { $0.gatewayWentDown("a") }
        group.serve("b")
        #expect(group.places == "b b c d")
        group.change { $0.gatewayWentDown("b") }
        for name in ["c", "d"] { group.serve(name) }
        #expect(group.places == "c d c d")
        group.change { $0.gatewayWentDown("c") }
        group.change { $0.gatewayWentDown("d") }
        #expect(group.places == "- - - -")
        #expect(group.gateways.allSatisfy { $0.value.availability == .unavailable })
        group.serve("d")
        for _ in 0..<4 {
            group.settle()
            group.serve("d")
        }
        #expect(group.places == "d d d d")
    }

    @Test func `a gateway that does not get the map in time loses its pending takeover`() throws {
        let group = try Group(["a", "b", "c"])
        group.change { $0.gatewayWentDown("a") }
        #expect(group.gateways["b"]?.states[0] == .awaitsBlocklist)
        group.now += 31_000
        group.change { $0.expireTimers() }
        #expect(group.gateways["b"]?.availability == .unavailable)
        group.serve("c")
        group.settle()
        #expect(group.places == "c c c")
    }

    @Test func `while gateways are restarted in turn their groups wait for them`() throws {
        let group = try Group(["a", "b"])
        group.change(allowsFailover: false) { $0.gatewayWentDown("a") }
        #expect(group.gateways["b"]?.states[0] == .standby)
        group.serve("a")
        group.settle()
        #expect(group.places == "a b")
        #expect(group.blocklisted.isEmpty)
    }

    @Test func `a lost location gets its groups back when an operator says so`() throws {
        let group = try Group(["a", "b", "c"], locations: ["x", "x", "y"])
        #expect(throws: CommandError.self) { try group.change { try $0.declareLost("x") } }
        for name in ["a", "b"] {
            group.change { $0.gatewayWentDown(name) }
            group.serve("c")
        }
        group.settle()
        #expect(group.places == "c c c")
        try group.change { try $0.declareLost("x") }
        for name in ["a", "b"] { group.serve(name) }
        group.settle()
        #expect(group.places == "c c c")
        try group.change { try $0.declareFound("x") }
        for _ in 0..<3 {
            group.settle()
            for name in ["a", "b", "c"] { group.serve(name) }
        }
        #expect(group.places == "a b c")
        #expect(group.disasters.isEmpty)
    }

    @Test func `a disaster is forgotten with the last gateway of its location`() throws {
        let group = try Group(["a", "b"], locations: ["x", "y"])
        group.change { $0.gatewayWentDown("a") }
        try group.change { try $0.declareLost("x") }
        group.change { $0.beginDeletion(of: "a") }
        #expect(group.disasters.map(\.key) == ["x"])
        #expect(group.change { $0.finishDeletion() })
        #expect(group.disasters.isEmpty)
    }

    @Test func `a deleted gateway stays until no namespace is in its group`() throws {
        let group = try Group(["a", "b"])
        group.change {
            $0.gatewayWentDown("a")
            $0.beginDeletion(of: "a")
        }
        group.serve("b")
        group.gateways["b"]?.subsystems[0].namespaces[0].groupID = 1
        #expect(group.change { $0.finishDeletion() } == false)
        #expect(group.places == "b b")
        group.gateways["b"]?.subsystems[0].namespaces[0].groupID = 2
        #expect(group.change { $0.finishDeletion() })
        #expect(group.gateways.map(\.key) == ["b"])
        #expect(group.gateways["b"]?.states.map(\.key) == [1])
        // The next gateway gets the free ANA group.
        #expect(try group.change { try $0.create("c") })
        #expect(group.gateways["c"]?.groupID == 0)
    }

    @Test func `a group has sixteen gateways at most`() throws {
        let group = try Group((0..<16).map { "g\($0 + 10)" })
        #expect(throws: CommandError.self) { try group.change { try $0.create("x") } }
        #expect(group.gateways.count == 16)
    }

    @Test(arguments: ["a", "c"])
    func `a created gateway takes the place of one that is being deleted`(_ name: String) throws {
        let group = try Group(["a", "b"])
        group.change {
            $0.gatewayWentDown("a")
            $0.beginDeletion(of: "a")
        }
        #expect(try group.change { try $0.create(name) })
        let gateway = try #require(group.gateways[name])
        #expect(gateway.availability == .created)
        #expect(gateway.hasStarted)
        #expect(gateway.groupID == 0)
        #expect(group.gateways.count == 2)
        #expect(group.timers.keys.allSatisfy(group.gateways.contains))
    }

    @Test(arguments: [("a", "b b"), ("b", "- -")])
    func `a failback is called off when one of its gateways is lost`(_ lost: String, _ places: String) throws
    {
        let group = try Group(["a", "b"])
        group.change { $0.gatewayWentDown("a") }
        for name in ["b", "a"] { group.serve(name) }
        group.change { lost == "a" ? $0.gatewayWentDown("a") : $0.gatewayHasNothing("b") }
        #expect(group.places == places)
        #expect(group.gateways["a"]?.states[0] == .standby)
    }

    @Test(arguments: [(false, "a c c"), (true, "a a c")])
    func `since 20.2.5, groups also return to a location that was never declared lost`(
        relocates: Bool, places: String
    ) throws {
        let group = try Group(["a", "b", "c"], locations: ["x", "x", "y"])
        group.relocatesToAnyLocation = relocates
        for name in ["a", "b"] {
            group.change { $0.gatewayWentDown(name) }
            group.serve("c")
        }
        for _ in 0..<5 {
            for name in ["a", "c"] { group.serve(name) }
            group.settle()
        }
        #expect(group.places == places)
    }

    @Test func `a location that returns in part gets all of its groups back`() throws {
        let group = try Group(["a", "b", "c"], locations: ["x", "x", "y"])
        for name in ["a", "b"] {
            group.change { $0.gatewayWentDown(name) }
            group.serve("c")
        }
        try group.change { try $0.declareLost("x") }
        group.serve("a")
        try group.change { try $0.declareFound("x") }
        #expect(throws: CommandError.self) { try group.change { try $0.declareFound("x") } }
        for _ in 0..<5 {
            group.settle()
            for name in ["a", "c"] { group.serve(name) }
        }
        #expect(group.places == "a a c")
        #expect(group.disasters.isEmpty)
    }
}
