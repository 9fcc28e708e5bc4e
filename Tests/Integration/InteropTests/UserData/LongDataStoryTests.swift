import Foundation
import TestSupport
import Testing

/// Verifies user data after failures in clusters with more features.
@Suite(
    .tier(.all), .enabled(if: !CephRoot.all.isEmpty, "there is no root with Ceph 18.2 or 20.2"),
    .serialized)
struct LongDataStoryTests {
    @Test(arguments: CephRoot.all)
    func `files, objects behind a cache tier and writes to full OSDs are not lost`(root: CephRoot) throws {
        let story = try DataStory(root, hosts: [1, 1, 1, 1])
        try story.step("metadata servers die", story.killMetadataServers)
        try story.step("a cache tier comes and goes", story.useCacheTier)
        try story.step("OSDs are full for a while", story.fillOSDs)
        try story.finish()
    }

    @Test(arguments: CephRoot.all)
    func `a stretch cluster survives the loss of one site`(root: CephRoot) throws {
        let story = try DataStory(root, hosts: [1, 1, 1, 1])
        // New pools inherit the CRUSH rule of the existing pools.
        try story.cluster.createCopies("first")
        try story.cluster.stretch()
        try story.step("clients write to both sites") {
            try story.clients.run("osd pool create", ["pool": "both", "pg_num": 8])
            try story.clients.run("osd pool application enable", ["pool": "both", "app": "test"])
            try story.clients.write(to: "both", writers: 2, snapshots: true)
            try story.clients.waitForWrites()
        }
        try story.step("a site is lost for a while", story.loseSite)
        try story.finish()
    }

    @Test(arguments: CephRoot.all)
    func `nothing is lost with Ceph's monitors as peons`(root: CephRoot) throws {
        let story = try DataStory(root, originals: ["b", "c"], hosts: [2, 2, 2])
        try story.makePools()
        try story.step("an OSD is believed dead, others restart", story.restartOSDs)
        try story.step("the leader dies together with an OSD", story.killLeader)
        try story.step("only an older copy is left for a while", story.leaveOlderCopy)
        try story.finish()
    }

    @Test(.enabled(if: CephRoot.all.count == 2, "CEPH_REEF_ROOT or CEPH_TENTACLE_ROOT is not set"))
    func `OSDs of 18.2 keep their data through an upgrade to 20.2`() throws {
        let (old, new) = (try #require(CephRoot.reef), try #require(CephRoot.tentacle))
        let story = try DataStory(old, hosts: [2, 2, 2])
        let (cluster, clients) = (story.cluster, story.clients)
        try story.makePools()
        try clients.run("mon feature set", ["feature_name": "tentacle", "yes_i_really_mean_it": true])
        cluster.programs = new
        try story.step("the manager is upgraded") {
            cluster.stop("mgr.x")
            try cluster.start("mgr.x")
        }
        for host in cluster.hosts {
            try story.step("OSDs \(host) are upgraded") {
                for osd in host { cluster.stop("osd.\(osd)") }
                try cluster.waitForOSDs(up: cluster.osds.filter { !host.contains($0) })
                for osd in host { try cluster.start("osd.\(osd)") }
            }
        }
        try story.step("20.2 is required") {
            try clients.run("osd require-osd-release", ["release": "tentacle"])
            try clients.waitForWrites()
        }
        try story.step("OSDs restart", story.restartOSDs)
        try story.finish()
    }
}
