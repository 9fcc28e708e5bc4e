import CephCommands
import CephEncoding
import CephPlacement
import MonitorHarness
import TestClusters
import Testing

@testable import Monitor
@testable import MonitorServices

@Suite struct DiskHealthTests {
    @Test(arguments: [
        (#""osd set","key":"noout""#, "the cluster's noout flag"),
        (#""osd add-noout","ids":["0"]"#, "its noout flag"),
        (#""osd set-group","flags":"noout","who":["default"]"#, "the noout flag of default"),
    ])
    func `the flag that keeps a down OSD in is named`(command: String, flag: String) throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        for step in [
            #""osd create""#, #""osd crush add","id":0,"weight":1.0,"args":["root=default","host=h"]"#,
            #""osd in","ids":["0"]"#, command,
        ] { #expect(try monitor.ask(json: #"{"prefix":\#(step)}"#).code == 0) }
        #expect(monitor.osdMap.describe(down: [0]) == "osd.0 is down and kept in by \(flag) (since e1)")
    }
}
