import CephCluster
import CephEncoding
import SeededRandom
import Testing

struct CapabilityTests {
    /// The tab-separated rows of a fixture. `#` starts a comment.
    static func rows(_ name: String) throws -> [[String]] {
        try StoredValues.text("auth/\(name)").split(separator: "\n").filter { !$0.hasPrefix("#") }.map {
            $0.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
        }
    }

    private static func unescaped(_ text: String) -> String {
        var result = ""
        var isEscaped = false
        for character in text {
            if isEscaped {
                result.append(character == "n" ? "\n" : character == "t" ? "\t" : character)
                isEscaped = false
            } else if character == "\\" {
                isEscaped = true
            } else {
                result.append(character)
            }
        }
        return result
    }

    @Test("Capabilities are accepted and rejected as in Ceph 16.2, with its messages")
    func syntax() throws {
        for row in try Self.rows("cap-syntax.txt") {
            let text = Self.unescaped(row[1])
            let expected = Self.unescaped(row[3])
            do throws(CapSyntaxError) {
                try CapsValidation.validate(service: row[0], text: text, release: .pacific)
                #expect(row[2] == "ok", "\(row[0]) '\(text)' was taken; Ceph: \(expected)")
                if row[0] == "mon" { #expect(try MonCap(text).description == expected) }
            } catch {
                #expect(row[2] == "bad", "\(row[0]) '\(text)': \(error)")
                if row[2] == "bad" { #expect(error.description == expected) }
            }
        }
    }

    private static func arguments(_ text: String) -> [String: String] {
        var arguments: [String: String] = [:]
        for pair in text.split(separator: ";") {
            let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            arguments[String(parts[0])] = parts.count > 1 ? String(parts[1]) : ""
        }
        return arguments
    }

    private static func needs(_ letters: String) -> CapPermissions {
        var needs: CapPermissions = []
        if letters.contains("r") { needs.insert(.read) }
        if letters.contains("w") { needs.insert(.write) }
        if letters.contains("x") { needs.insert(.execute) }
        return needs
    }

    private static func peer(_ host: String) throws -> EntityAddress {
        try #require(EntityAddress(host.contains(":") ? "v1:[\(host)]:0/0" : "v1:\(host):0/0"))
    }

    @Test("Capabilities allow what they allow in Ceph 16.2")
    func checks() throws {
        for row in try Self.rows("cap-checks.txt") {
            let cap = (try? MonCap(row[0])) ?? MonCap()
            let answer = cap.isCapable(
                AuthEntityName(.client, "admin"), service: row[1], command: row[2],
                arguments: Self.arguments(row[3]), needs: Self.needs(row[4]), peer: try Self.peer(row[5]))
            #expect(answer == (row[6] == "yes"), "\(row)")
        }
    }

    @Test(
        arguments: [
            ("config-key get", ["key": "rgw/cert/site"], true), ("config-key get", ["key": "other"], false),
            ("config-key set", ["key": "rgw/cert/site"], false), ("osd pool create", [:], true),
            ("osd pool rm", [:], false),
            ("osd pool set", ["var": "bulk"], true), ("osd pool set", ["var": "size"], false),
            ("osd pool application enable", ["app": "rgw"], true),
            ("osd pool application enable", ["app": "rbd"], false),
        ] as [(String, [String: String], Bool)])
    func `an S3 gateway may create and tune its pools, and read only its own config-keys`(
        command: String, arguments: [String: String], isAllowed: Bool
    ) throws {
        let service = String(command.prefix { $0 != " " })
        let isCapable = try MonCap("profile rgw").isCapable(
            AuthEntityName(.client, "rgw.site"), service: service, command: command, arguments: arguments,
            needs: [.read, .write], peer: Self.peer("1.2.3.4"))
        #expect(isCapable == isAllowed)
    }

    @Test func `the manager's profile for gateways is valid from 19.2 on`() throws {
        try CapsValidation.validate(service: "mgr", text: "profile rgw", release: .squid)
        #expect(throws: CapSyntaxError.self) {
            try CapsValidation.validate(service: "mgr", text: "profile rgw", release: .reef)
        }
    }

    @Test("Profiles allow what they allow in Ceph 16.2")
    func profiles() throws {
        let rows = try Self.rows("cap-profiles.txt")
        let commands = rows.filter { $0[0] == "command" }
        let services = ["mon", "osd", "mds", "mgr", "pg", "log", "auth", "config", "config-key", "fs", "kv"]
        let osd = AuthEntityName(.osd, "3")
        let peer = try Self.peer("1.2.3.4")
        for row in rows where row[0] == "profile" {
            let cap = try MonCap("profile \(row[1])")
            let allowed = services.map { service in
                let letters = ["r", "w", "x"].filter {
                    cap.isCapable(osd, service: service, needs: Self.needs($0), peer: peer)
                }
                return letters.isEmpty ? nil : "\(service):\(letters.joined())"
            }
            #expect(allowed.compactMap(\.self).joined(separator: " ") == row[2], "\(row[1])")
            for (command, answer) in zip(commands, row[3]) {
                let isCapable = cap.isCapable(
                    osd, service: command[1], command: command[2], arguments: Self.arguments(command[3]),
                    needs: .all, peer: peer)
                #expect(isCapable == (answer == "y"), "\(row[1]): \(command)")
            }
        }
    }

    @Test("A capability can be confined to file systems")
    func fileSystems() throws {
        let cap = try MonCap("allow r fsname=a, allow rw fsname=b")
        let name = AuthEntityName(.client, "x")
        #expect(cap.allowedFileSystems == ["a", "b"])
        #expect(cap.isCapable(name, fileSystem: "a", anyOf: .read))
        #expect(!cap.isCapable(name, fileSystem: "a", anyOf: .write))
        #expect(!cap.isCapable(name, fileSystem: "c", anyOf: .read))
        #expect(try MonCap("profile mds").isCapable(name, fileSystem: "c", anyOf: .read))
        #expect(try MonCap("allow r, allow r fsname=a").allowedFileSystems.isEmpty)
    }

    @Test("A command's list of capabilities must have a text for each service")
    func lists() throws {
        try CapsValidation.validate(["mon", "allow r", "osd", "allow rw pool=rbd"], release: .pacific)
        #expect(throws: CapSyntaxError("cap 'osd' has no value")) {
            try CapsValidation.validate(["mon", "allow r", "osd"], release: .pacific)
        }
        #expect(throws: CapSyntaxError("unknown cap type 'foo'")) {
            try CapsValidation.validate(["foo", "x"], release: .pacific)
        }
        try CapsValidation.validate(["foo", "x"], release: .pacific, allServices: false)
    }

    @Test(
        "An MDS clause with bad permission flags gets the error text of each release",
        arguments: ["allow w", "allow rw fsname=a, allow wr fsname=b"])
    func mdsPermissionFlags(text: String) {
        func error(_ text: String, _ release: CephRelease) -> String? {
            #expect(throws: CapSyntaxError.self) {
                try CapsValidation.validate(service: "mds", text: text, release: release)
            }?.description
        }
        #expect(error(text, .pacific)?.hasPrefix("mds capability parse failed") == true)
        #expect(error(text, .reef)?.hasPrefix("Permission flags in MDS caps must") == true)
        #expect(error(text, .tentacle)?.hasPrefix("Permission flags in MDS capability string") == true)
        #expect(error("allow rx", .tentacle) == "mds capability parse failed, stopped at 'x' of 'allow rx'")
    }

    @Test("Random text is accepted or rejected, and no newer release rejects what 16.2 accepts")
    func hostile() {
        let pieces = [
            "allow", " ", "r", "w", "*", "profile", "=", "\"", "'", "command", "with", "a", ",", ";",
            "network",
            "1.2.3.4/8", "pool", "tag", "\t", "class", "uid=", "99999999999999999999", "fsname", "\u{0}", "é",
        ]
        var random = SeededRandom(seed: 3)
        var accepted = 0
        for round in 0..<5000 {
            // Without a valid beginning, nearly every text would be rejected at its first word.
            let beginning = round.isMultiple(of: 2) ? "allow " : ""
            let count = Int.random(in: 1...14, using: &random)
            let text =
                beginning + (0..<count).compactMap { _ in pieces.randomElement(using: &random) }.joined()
            for service in ["mon", "osd", "mds", "mgr"] where Self.isValid(text, for: service, in: .pacific) {
                accepted += 1
                #expect(Self.isValid(text, for: service, in: .newest), "\(service) \(text.debugDescription)")
            }
        }
        #expect((50..<2000).contains(accepted))
    }

    private static func isValid(_ text: String, for service: String, in release: CephRelease) -> Bool {
        (try? CapsValidation.validate(service: service, text: text, release: release)) != nil
    }
}
