import CephEncoding
import CephTypes
import Testing

@testable import Consensus

@Suite struct ShortLeaseTests {
    @Test func `a peer that returns soon after a timeout lengthens leases, and stability shortens them`() {
        var lease = ShortLease()
        lease.heard(from: 1, at: .seconds(9), majority: 2)
        #expect(lease.doublings(at: .seconds(9)) == 0)
        lease.miss([1, 2], at: .seconds(10))
        lease.heard(from: 1, at: .seconds(11), majority: 2)
        lease.heard(from: 1, at: .seconds(11), majority: 2)
        #expect(lease.doublings(at: .seconds(11)) == 1)
        // The peer was really absent.
        lease.heard(from: 2, at: .seconds(20), majority: 2)
        #expect(lease.doublings(at: .seconds(70)) == 1)
        #expect(lease.doublings(at: .seconds(72)) == 0)
        lease.double(at: .seconds(100))
        #expect(lease.doublings(at: .seconds(219)) == 1)
        #expect(lease.doublings(at: .seconds(221)) == 0)
    }

    @Test func `Ceph's timeouts apply if monitors repeatedly go silent and return late`() {
        var lease = ShortLease()
        lease.miss([1, 2], at: .seconds(10))
        lease.heard(from: 1, at: .seconds(15), majority: 2)
        lease.heard(from: 2, at: .seconds(15), majority: 2)
        #expect(lease.doublings(at: .seconds(15)) == 0, "both were cut off")
        lease.miss([1], at: .seconds(60))
        lease.heard(from: 1, at: .seconds(65), majority: 2)
        lease.miss([1], at: .seconds(70))
        lease.heard(from: 1, at: .seconds(75), majority: 2)
        #expect(lease.doublings(at: .seconds(75)) == 0, "it is the only one")
        lease.miss([2], at: .seconds(76))
        lease.heard(from: 2, at: .seconds(80), majority: 2)
        #expect(lease.doublings(at: .seconds(80)) == 4)
    }

    @Test func `leases are short only if all voters support short leases`() {
        func doublings(_ offers: UInt64..., program: String? = "swift-ceph-mon") -> Int? {
            let metadata = program.map { [MonitorProgram.metadataKey: $0] as CephMap } ?? [:]
            let voters = offers.map {
                Voter(
                    features: .own, monFeatures: .supported, release: .reef, metadata: metadata,
                    shortLeaseOffer: $0)
            }
            return QuorumTerms(of: voters, at: .reef).leaseDoublings
        }
        #expect(doublings(1, 1, 1) == 0)
        #expect(doublings(1, 4, 2) == 3)
        #expect(doublings(1, 0, 1) == nil)
        #expect(doublings(1, .max) == Int.max - 1 || doublings(1, .max) == Int.max)
        #expect(doublings(1, 1, program: nil) == nil)
    }
}
