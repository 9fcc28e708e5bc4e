import Foundation
import TestSupport
import Testing

/// Tests the status page, which monitors serve even without a manager or a quorum.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct StatusPageTests {
    /// Sends an HTTP GET request, and returns the response.
    private func get(_ path: String, _ port: UInt16, host: String = "localhost") throws -> String {
        // Bash's /dev/tcp avoids a dependency on an HTTP client.
        let script =
            "exec 3<> /dev/tcp/127.0.0.1/$1 && printf 'GET %s HTTP/1.1\\r\\nHost: %s\\r\\n\\r\\n' \"$2\" \"$3\" >&3 && cat <&3"
        var text = ""
        // The port opens a moment after the admin socket.
        try waitUntil("port \(port) replies", seconds: 30) {
            text = try Program.run("bash", ["-c", script, "bash", "\(port)", path, host], limit: 30).text
            return !text.isEmpty
        }
        return text
    }

    private func monitors(_ port: UInt16) throws -> [[String: Any]] {
        let answer = try get("/page.json", port)
        guard let body = answer.firstRange(of: "\r\n\r\n") else { return [] }
        let page = try JSONSerialization.jsonObject(with: Data(answer[body.upperBound...].utf8))
        return (page as? [String: Any])?["monitors"] as? [[String: Any]] ?? []
    }

    @Test func `the page names the new leader, and says why the old one is missing`() throws {
        try killTwoMonitors { _, _ in }
    }

    @Test(.enabled(if: Program.installed("chromium") != nil, "the optional browser check requires chromium"))
    func `a browser shows the state of the quorum in the headline`() throws {
        try killTwoMonitors { headline, port in
            let page = try rendered(port)
            #expect(page.contains(headline))
        }
    }

    /// Kills two of three monitors in turn, and checks the data of the survivor's page.
    /// - Parameter afterKill: called with the expected headline and the page's port.
    private func killTwoMonitors(afterKill: (String, UInt16) throws -> Void) throws {
        let cluster = try OwnCluster(["a", "b", "c"])
        let port = try CephMonitor.freePort()
        cluster.stop("c")
        try cluster.start("c", "--metrics-addr", "127.0.0.1:\(port)")
        try cluster.waitForQuorum()
        #expect(try monitors(port).map { $0["leader"] as? Bool } == [true, false, false])

        cluster.kill("a")
        try cluster.waitForQuorum(of: ["b", "c"])
        try waitUntil("the page shows the absence") { try monitors(port).first?["absence"] != nil }
        let seen = try monitors(port)
        #expect((seen.first?["absence"] as? String)?.hasPrefix("not running") == true, "\(seen)")
        #expect(seen.map { $0["leader"] as? Bool } == [false, true, false])
        try afterKill("2 of 3 monitors in quorum, leader mon.b", port)

        cluster.kill("b")
        try waitUntil("two monitors are silent") {
            try monitors(port).count { $0["silent"] as? Bool == true } >= 2
        }
        #expect(try monitors(port).map { $0["silent"] as? Bool == true } == [true, true, false])
        try afterKill("2 of 3 monitors are needed, and mon.a and mon.b are not responding", port)
    }

    /// The page's DOM after a browser has run its script.
    private func rendered(_ port: UInt16) throws -> String {
        let page = try Program.run(
            #require(Program.installed("chromium")),
            ["--headless", "--no-sandbox", "--disable-gpu", "--dump-dom", "http://127.0.0.1:\(port)/"])
        return page.text
    }

    @Test func `the option mon_metrics_addr opens the port, and a bad value does not prevent a start`() throws
    {
        let cluster = try OwnCluster()
        let port = try CephMonitor.freePort()
        func restart() throws {
            cluster.stop()
            try cluster.start()
            try cluster.waitForQuorum()
        }
        try #require(
            try cluster.ceph("config", "set", "mon", "mon_metrics_addr", "127.0.0.1:\(port)").status == 0)
        #expect(try get("/metrics", port).contains("ceph_mon_"))
        try restart()
        #expect(try get("/", port).contains("<!DOCTYPE html>"))

        try #require(try cluster.ceph("config", "set", "mon", "mon_metrics_addr", "nonsense").status == 0)
        try waitUntil("the cluster log has the warning") {
            try cluster.ceph("log", "last").text.contains("mon.a serves no metrics: mon_metrics_addr takes")
        }
        #expect(try Program.run("bash", ["-c", "exec 3<> /dev/tcp/127.0.0.1/\(port)"]).status != 0)
        try restart()
    }

    @Test func `a monitor on all addresses serves its page only as localhost, unless it has --status-page`()
        throws
    {
        let cluster = try OwnCluster()
        let port = try CephMonitor.freePort()
        cluster.stop()
        try cluster.start("a", "--metrics-addr", "0.0.0.0:\(port)")
        try cluster.waitForQuorum()
        #expect(try get("/", port).contains("<!DOCTYPE html>"))
        #expect(try get("/", port, host: "mon.example").hasPrefix("HTTP/1.1 404"))
        #expect(try get("/page.json", port, host: "mon.example").hasPrefix("HTTP/1.1 404"))
        cluster.stop()
        try cluster.start("a", "--metrics-addr", "0.0.0.0:\(port)", "--status-page")
        try cluster.waitForQuorum()
        #expect(try get("/", port, host: "mon.example").contains("<!DOCTYPE html>"))
    }
}
