import CephCluster
import CephCommon
import CephEncoding
import Foundation
import TestSupport
import Testing

/// Recorded ceph-mon replies in `Tests/Fixtures/config`. `help-hashes.txt` lists every option of 16.2.15 in
/// the order of `config ls`, with the hashes of `config help -f json` and `config help`. The files for 18.2.7
/// and 20.2.4 start with the hash of `config ls`, followed by the options that differ (`-` for a removed
/// option). The files for 17.2.9, 19.2.9 and 21.2.2 have only the options that differ from the release before, with Debian's
/// directories in place of those of their builds. Ceph's descriptions are not kept: the hashes and the `help-NAME` files are of replies with `desc` and
/// `long_desc` blank. `values.json` has the results of `config set` for sample values.
enum ConfigFixtures {
    static func text(_ name: String) throws -> String {
        let tests = Repository.tests
        return try String(
            contentsOf: tests.appendingPathComponent("Fixtures/config/\(name)"), encoding: .utf8)
    }

    /// FNV-1a with 64 bits.
    static func hash(_ text: String) -> UInt64 {
        text.utf8.reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
    }

    static func json(_ option: ConfigOption) -> String {
        CephFormatter.format(option, as: .json, named: "option")
    }

    /// The replies to `config help -f json` and `config help`, with the descriptions blank.
    static func helpWithoutProse(_ option: ConfigOption) -> [String] {
        var option = option
        (option.summary, option.details) = ("", "")
        return [json(option), option.help]
    }

    struct Value: Decodable {
        let option: String
        let text: String
        let code: Int32
        let answer: String

        init(from decoder: any Decoder) throws {
            var fields = try decoder.unkeyedContainer()
            option = try fields.decode(String.self)
            text = try fields.decode(String.self)
            code = try fields.decode(Int32.self)
            answer = try fields.decode(String.self)
        }
    }
}

struct ConfigOptionTests {
    @Test func `config help gives Ceph's type, default and limits for every option`() throws {
        let lines = try ConfigFixtures.text("help-hashes.txt").split(separator: "\n")
        let table = ConfigOptionTable.at(.pacific)
        #expect(lines.count == 1808 && table.sorted.count == 1808)
        for line in lines {
            let words = line.split(separator: " ").map(String.init)
            let option = try #require(table.option(named: words[0]))
            let hashes = ConfigFixtures.helpWithoutProse(option).map(ConfigFixtures.hash)
            #expect(
                hashes == words.dropFirst().compactMap { UInt64($0, radix: 16) },
                "\(ConfigFixtures.json(option))\n\(option.help)")
        }
        let names = lines.map { String($0.prefix { $0 != " " }) }
        #expect(table.listedNames == Array(names.prefix(1744)))
    }

    /// A release's hashes by option name, and the hash of its `config ls`.
    private func hashes(_ files: [String]) throws -> (options: [String: [UInt64]], order: UInt64?) {
        var (options, order) = ([String: [UInt64]](), UInt64?.none)
        for file in files {
            for line in try ConfigFixtures.text(file).split(separator: "\n") {
                let words = line.split(separator: " ").map(String.init)
                let hashes = words.dropFirst().compactMap { UInt64($0, radix: 16) }
                if words[0] == "(order)" {
                    order = hashes.first
                } else {
                    options[words[0]] = hashes.isEmpty ? nil : hashes
                }
            }
        }
        return (options, order)
    }

    @Test(arguments: [
        (CephRelease.quincy, 9, ["quincy"]), (.reef, 7, ["reef"]),
        (.squid, 9, ["reef", "squid"]), (.tentacle, 4, ["reef", "tentacle"]),
        (.umbrella, 2, ["reef", "tentacle", "umbrella"]),
    ])
    func `a newer release has its own options and defaults`(
        release: CephRelease, point: Int, releases: [String]
    ) throws {
        let real = try hashes(["help-hashes.txt"] + releases.map { "help-hashes-\($0).txt" })
        let table = ConfigOptionTable.at(release, point: point)
        #expect(Set(table.sorted.map(\.name)) == Set(real.options.keys))
        for option in table.sorted {
            let hashes = ConfigFixtures.helpWithoutProse(option).map(ConfigFixtures.hash)
            #expect(hashes == real.options[option.name], "\(ConfigFixtures.json(option))\n\(option.help)")
        }
        // The orders of 17.2, 19.2 and 21.2 are not followed.
        guard [.reef, .tentacle].contains(release) else { return }
        #expect(ConfigFixtures.hash(table.listedNames.map { $0 + "\n" }.joined()) == real.order)
    }

    @Test(.tier(.slow), arguments: [CephRelease.pacific, .reef, .tentacle])
    func `a lookup by name finds exactly the options of the release`(_ release: CephRelease) {
        let table = ConfigOptionTable.at(release)
        let listed = Dictionary(uniqueKeysWithValues: table.sorted.map { ($0.name, $0) })
        let names = [CephRelease.pacific, .tentacle].flatMap { ConfigOptionTable.at($0).sorted.map(\.name) }
        for name in Set(names + ["", "debug_", "debug_+reef", "debug_mon:1", "mon_leas", "mon_lease float"]) {
            #expect(table.option(named: name) == listed[name], "\(name)")
        }
    }

    @Test(arguments: ["mon_lease", "log_max_recent", "rgw_crypt_vault_auth", "debug_mon"])
    func `config help equals Ceph's except for the descriptions`(_ name: String) throws {
        let option = try #require(ConfigOptionTable.option(named: name))
        let recorded = try ["json", "txt"].map { try ConfigFixtures.text("help-\(name).\($0)") }
        #expect(ConfigFixtures.helpWithoutProse(option) == recorded)
    }

    @Test func `config help prints the summary first and the details last`() {
        var option = ConfigOption("color", type: .str, level: .basic)
        (option.summary, option.details) = ("paint", "Any name will do.")
        #expect(option.help.hasPrefix("color - paint\n  (str, basic)\n"))
        #expect(option.help.hasSuffix("false\n\nAny name will do.\n"))
        #expect(ConfigFixtures.json(option).contains(#""desc":"paint","long_desc":"Any name will do.""#))
    }

    @Test func `Values are accepted, normalized and rejected as in Ceph`() throws {
        let values = try JSONDecoder().decode(
            [ConfigFixtures.Value].self, from: Data(ConfigFixtures.text("values.json").utf8))
        #expect(values.count > 4000)
        for value in values {
            let option = try #require(ConfigOptionTable.option(named: value.option))
            let result = Result { () throws(ConfigValueError) in try option.parse(value.text).description }
            switch result {
            case .success(let text):
                #expect(value.code == 0 && value.answer == text, "\(value) became \(text)")
            case .failure(let error):
                #expect(
                    value.code == error.code && value.answer == error.description,
                    "\(value) was refused: \(error)")
            }
        }
    }

    @Test func `Every default, except those in milliseconds, is a valid value of its option`() {
        for option in ConfigOptionTable.at(.pacific).sorted
        where option.type != .millisecs && option.type != .addrvec {
            // An empty default means that no choice is set.
            if option.defaultValue == .string(""), !option.allowedValues.isEmpty { continue }
            // 16.2 declares this one with a bound that no value meets.
            if option.name == "rgw_rados_pool_recovery_priority" { continue }
            for value in [option.defaultValue, option.daemonDefault].compactMap(\.self) {
                #expect(throws: Never.self, "\(option.name)") { try option.parse(value.description) }
            }
        }
    }
}
