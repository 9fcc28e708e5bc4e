import Foundation
import TestSupport
import Testing

/// What users have after failures: real OSDs and a manager under our monitors, and clients that know what was
/// acknowledged. Where `CEPH_REEF_ROOT` names a root with 18.2 (`tools/dev/ceph-root reef`), with that release too.
@Suite(
    .enabled(
        if: !CephRoot.all.isEmpty, "CEPH_TENTACLE_ROOT names no root with Ceph 20.2 (see tools/dev/ceph-root)"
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
