import CephCluster
import CephEncoding
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Single transitions of a gateway group, from states that the test describes.
@Suite struct NVMeofTransitionTests {
    /// - Parameter states: the gateway's state for each ANA group from 0.
    private func gateway(
        _ group: UInt32, _ availability: NVMeofGateway.Availability, _ states: [NVMeofGateway.GroupState],
        at location: String = ""
    ) -> NVMeofGateway {
        var gateway = NVMeofGateway()
        gateway.groupID = group
        gateway.availability = availability
        gateway.administration.location = location
        for (index, state) in states.enumerated() { gateway.states[UInt32(index)] = state }
        return gateway
    }

    private func group(_ gateways: CephMap<String, NVMeofGateway>) -> NVMeofGroupChange {
        NVMeofGroupChange(gateways: gateways, now: 1000) { _ in 7 }
    }

    /// A running timer for ANA group 0 that is due.
    private var dueTimer: NVMeofTimers.Gateway {
        var gateway = NVMeofTimers.Gateway()
        gateway.timers[0] = NVMeofTimers.Timer(started: 1, seconds: 3, end: 1000)
        return gateway
    }

    @Test func `creating a gateway again changes nothing`() throws {
        let serving = gateway(0, .available, [.active])
        var change = group(["a": serving])
        let isNew = try change.create("a")
        #expect(!isNew)
        #expect(change.gateways["a"] == serving)
    }

    @Test func `a location or a disaster cannot be set twice`() throws {
        var change = group(["a": gateway(0, .unavailable, [.standby], at: "x")])
        #expect(throws: CommandError(.exists, "The location is already set")) {
            try change.setLocation("x", of: "a")
        }
        try change.declareLost("x")
        #expect(throws: CommandError(.exists, "command already set please wait until completed")) {
            try change.declareLost("x")
        }
    }

    @Test func `a gateway gets no state for an ANA group that it does not have`() {
        var change = group(["a": gateway(0, .created, [])])
        change.gatewayIsAlive("a", osdEpoch: 1)
        #expect(change.gateways["a"] == gateway(0, .available, []))
    }

    @Test func `a gateway that fails during its deletion is still deleted`() {
        var change = group(["a": gateway(0, .deleting, [.standby])])
        change.gatewayWentDown("a")
        #expect(change.gateways["a"]?.availability == .deleting)
    }

    @Test func `a gateway without listeners stops waiting for a blocklist`() {
        var change = group(["b": gateway(1, .available, [.awaitsBlocklist, .active])])
        change.timers["b"] = dueTimer
        change.gatewayHasNothing("b")
        #expect(change.gateways["b"] == gateway(1, .created, [.standby, .standby]))
        #expect(change.timers["b"]?.timers[0]?.started == 0)
    }

    @Test func `the group of a gateway that serves nothing moves without a blocklist`() {
        var namespace = NVMeofSubsystem.Namespace()
        namespace.nonce = "127.0.0.1:0/1"
        var subsystem = NVMeofSubsystem()
        subsystem.namespaces = [namespace]
        var idle = gateway(0, .created, [.standby, .standby])
        idle.subsystems = [subsystem]
        var change = group(["a": idle, "b": gateway(1, .available, [.standby, .active])])
        change.tidyUp()
        #expect(change.state(of: "b", 0) == .active)
        #expect(change.gateways["a"] == idle)
    }

    @Test func `a gateway that returns before its group has moved keeps serving it`() {
        var change = group(["a": gateway(0, .unavailable, [.active])])
        change.gatewayIsAlive("a", osdEpoch: 1)
        #expect(change.gateways["a"] == gateway(0, .available, [.active]))
        #expect(change.timers.isEmpty)
    }

    @Test(arguments: [NVMeofGateway.Availability.available, .unavailable])
    func `a failback waits for an owner that lacks the map, unless the owner is gone`(
        _ owner: NVMeofGateway.Availability
    ) {
        var holder = gateway(1, .available, [.returns, .active])
        holder.isUpToDate = true
        var change = group(["a": gateway(0, owner, [.awaitsReturn, .standby]), "b": holder])
        change.timers["b"] = dueTimer
        change.expireTimers()
        let states = [change.state(of: "a", 0), change.state(of: "b", 0)]
        #expect(states == (owner == .available ? [.awaitsReturn, .returns] : [.standby, .standby]))
    }

    @Test(arguments: [NVMeofGateway.GroupState.standby, .awaitsBlocklist])
    func `a group returns to a recovered location only while no other group moves there`(
        _ other: NVMeofGateway.GroupState
    ) {
        var change = group([
            "a": gateway(0, .unavailable, [.standby, .standby, .standby], at: "x"),
            "b": gateway(1, .available, [.standby, .active, other], at: "x"),
            "c": gateway(2, .available, [.active, .standby, .active], at: "y"),
        ])
        change.disasters["x"] = true
        change.tidyUp()
        #expect(change.state(of: "c", 0) == (other == .standby ? .returns : .active))
    }
}
