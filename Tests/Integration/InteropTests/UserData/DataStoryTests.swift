import Foundation
import TestSupport
import Testing

/// Verifies user data after failures, with real OSDs and a manager under swift-ceph-mon, and clients that
/// track acknowledged writes. Also runs with 18.2 if `CEPH_REEF_ROOT` is set (`tools/dev/ceph-root reef`).
@Suite(
    .tier(.ceph),
    .enabled(
        if: !CephRoot.all.isEmpty,
        "no Debian root with Ceph 20.2 in CEPH_TENTACLE_ROOT (see tools/dev/ceph-root)"
    ),
    .serialized)
struct DataStoryTests {
    @Test(arguments: CephRoot.all)
    func `every acknowledged object reads back after restarts, kills, outs and a lost host`(root: CephRoot)
        throws
    {
        let story = try DataStory(root, hosts: [2, 2, 2])
        try story.makePools()
        try story.tellOSDs()
        try story.step("an OSD is believed dead, others restart", story.restartOSDs)
        try story.step("an OSD dies, and its data moves", story.replaceOSD)
        try story.step("the leader dies together with an OSD", story.killLeader)
        try story.step("a host is lost for a while", story.loseHost)
        try story.step("only an older copy is left for a while", story.leaveOlderCopy)
        try story.finish()
    }
}
