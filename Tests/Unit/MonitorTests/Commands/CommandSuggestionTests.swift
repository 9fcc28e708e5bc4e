import CephCommon
import CephEncoding
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct CommandSuggestionTests {
    @Test(arguments: [
        ("statsu", "no valid command found; did you mean 'status'?"),
        ("osd tre", "no valid command found; did you mean 'osd tree'?"),
        ("osd pol create p1 8", "no valid command found; did you mean 'osd pool create'?"),
        ("osd df", "'osd df' is answered by the cluster's manager, not by a monitor: use 'ceph'"),
        ("osd df tree", "'osd df tree' is answered by the cluster's manager, not by a monitor: use 'ceph'"),
        (
            "mgr module",
            "'mgr module' is incomplete; possible completions: mgr module disable, mgr module enable, "
                + "mgr module force disable, mgr module ls"
        ),
        ("something else altogether", "no valid command found"),
    ])
    func `A mistyped command gets a suggestion`(typed: String, complaint: String) {
        let error = #expect(throws: CommandError.self) {
            try CommandRegistry.ofMonitor[.newest].match(typed.split(separator: " ").map(String.init))
        }
        #expect(error?.status == complaint)
    }

    @Test func `All choices that are equally near are suggested`() {
        let error = #expect(throws: CommandError.self) {
            try CommandRegistry.ofMonitor[.newest].match(["osd", "set", "nout"])
        }
        #expect(error?.status.contains("did you mean 'noout' or 'noup'?") == true)
    }

    @Test func `The edit distance counts differing letters`() {
        #expect("".editDistance(to: "abc") == 3 && "abc".editDistance(to: "") == 3)
        #expect("status".editDistance(to: "statsu") == 2 && "tree".editDistance(to: "tree") == 0)
    }
}
