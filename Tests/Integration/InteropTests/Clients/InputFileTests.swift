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

    @Test func `monctl refuses an input file that no message can hold`() throws {
        let directory = try TemporaryDirectory()
        let script =
            #"truncate -s 1G "$1"; ulimit -d 500000; exec "$0" -m 127.0.0.1:1 config-key set k -i "$1""#
        let result = try Program.run(
            "/bin/sh", ["-c", script, Program.built("monctl"), "\(directory.path)/large"])
        #expect(result.status == 64 && result.errorText.contains("more than 256 MiB"), "\(result.errorText)")
    }
}
