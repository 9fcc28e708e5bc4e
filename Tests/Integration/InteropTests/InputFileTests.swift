import TestSupport
import Testing

@Suite(.tier(.ceph)) struct InputFileTests {
    @Test func `monctl reads a command's input from a pipe`() throws {
        let cluster = try OwnCluster()
        defer { cluster.stop() }
        let script = #"printf piped | "$0" -c "$1" config-key set k -i - && "$0" -c "$1" config-key get k"#
        let result = try Program.run(
            "/bin/sh", ["-c", script, Program.built("monctl"), cluster.configuration])
        #expect(result.status == 0, "\(result.errorText)")
        #expect(result.text.hasPrefix("piped"))
    }
}
