import Testing

@testable import MonitorServices

struct FileSystemGrantsTests {
    @Test func `a new grant replaces the old one for its file system, unless it is only a minimum`() {
        let old = "allow rw fsname=a"
        #expect(FileSystemGrants.merge("allow r fsname=a", into: old, isLeast: false) == "allow r fsname=a")
        #expect(FileSystemGrants.merge("allow r fsname=a", into: old, isLeast: true) == nil)
        #expect(
            FileSystemGrants.merge("allow r fsname=b", into: old, isLeast: true) == "\(old), allow r fsname=b"
        )
    }
}
