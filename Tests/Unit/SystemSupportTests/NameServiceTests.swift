import SystemSupport
import Testing

@Suite struct NameServiceTests {
    @Test(arguments: ["/usr/bin/getent", "/bin/false", "/nowhere", nil])
    func `accounts and hosts are found with or without a working getent`(getent: String?) {
        let names = NameService(getent: getent)
        #expect(
            names.user(named: "root")?.id == 0 && names.name(ofUser: 0) == "root"
                && names.group(named: "root") == 0)
        #expect(names.user(named: "no such user") == nil && names.group(named: "--help") == nil)
        #expect(names.addresses(of: "::1") == ["::1"])
        #expect(names.addresses(of: "localhost").count { $0 == "127.0.0.1" } == 1)
    }

    @Test func `an account that only getent knows is found`() {
        // echo prints the name, which has the fields of an entry.
        let user = NameService(getent: "/bin/echo").user(named: "remote:x:7:8")
        #expect(user?.id == 7 && user?.group == 8)
    }
}
