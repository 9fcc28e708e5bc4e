import CephEncoding
import Foundation
import TestSupport
import Testing

@testable import CephCluster

@Suite("Readers of options") struct OptionReadersTests {
    @Test func `Every key names an option of its type in every release`() {
        let integers: [ConfigOption.ValueType] = [.int, .uint, .size, .secs, .millisecs]
        func check(_ names: [String], _ types: [ConfigOption.ValueType]) {
            for release in [CephRelease.pacific, .quincy, .reef, .squid, .tentacle] {
                for name in names {
                    let option =
                        ConfigOptionTable.at(release).option(named: name)
                        ?? ConfigOptionTable.option(named: name)
                    #expect(option.map { types.contains($0.type) } == true, "\(name) in \(release)")
                }
            }
        }
        check(BoolOption.allCases.map(\.rawValue), [.bool])
        check(IntOption.allCases.map(\.rawValue), integers)
        check(FloatOption.allCases.map(\.rawValue), integers + [.float])
        check(ConfigOption.keys + ConfigOption.readByCephMon, ConfigOption.ValueType.allCases)
    }

    /// An unused key would hide its option from the list of options without effect.
    @Test func `The sources use every key, and read no option by a literal name`() throws {
        let sources = Repository.root.appending(path: "Sources")
        var unused = Set(ConfigOption.keys)
        for path in try FileManager.default.subpathsOfDirectory(atPath: sources.path)
        where path.hasSuffix(".swift") && !path.contains("Config/Option") {
            let text = try String(contentsOf: sources.appending(path: path), encoding: .utf8)
            unused.subtract(text.matches(of: /[."]([a-z][a-z0-9_]+)/).map { String($0.1) })
            #expect(!text.contains(/ptions\.(bool|float|int|string|uuid|isSet)\(\s*"/), "\(path)")
        }
        #expect(unused == [])
    }
}
