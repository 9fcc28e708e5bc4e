import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import Synchronization
import TestSupport
import Testing

@testable import ClusterPlan

/// Runs every command of the newest release, and compares the arguments that its handler reads with its signature.
/// `Tests/Fixtures/plan/arguments.txt` has the inputs and the exceptions.
@Suite struct HandlerArgumentTests {
    private let lines: [Substring]

    init() throws { lines = try planFixture("arguments.txt").split(separator: "\n") }

    @Test func `every handler reads all the arguments of its signature, and no others`() throws {
        var cluster = try ModelCluster(release: .tentacle)
        cluster.setup = [try planFixture("setup.txt")]
        let store = try cluster.source().store
        let signatures = try MonitorSandbox(on: store).commands.commands.map(\.description).filter {
            $0.flags.isDisjoint(with: [.manager, .obsolete])
        }.map { CommandSignature($0.signature) }
        #expect(signatures.count > 250)
        for (prefix, variants) in Dictionary(grouping: signatures, by: \.prefix) {
            let parameters = variants.flatMap(\.parameters)
            let declared = Set(parameters.map(\.name))
            let read = try ([""] + entries("run \(prefix):")).flatMap {
                try namesRead(by: arguments(prefix, parameters, overrides: $0), on: store)
            }
            let ignored = declared.subtracting(read)
            let undeclared = Set(read).subtracting(declared).subtracting(words("common"))
            #expect(ignored == words("ignores \(prefix):"), "\(prefix)")
            #expect(undeclared == words("also reads \(prefix):"), "\(prefix)")
        }
    }

    private func entries(_ label: String) -> [String] {
        lines.filter { $0.hasPrefix("\(label) ") }.map { String($0.dropFirst(label.count + 1)) }
    }

    private func words(_ label: String) -> Set<String> {
        Set(entries(label).flatMap { $0.split(separator: " ").map(String.init) })
    }

    private func arguments(_ prefix: String, _ parameters: [CommandParameter], overrides: String) throws
        -> CommandArguments
    {
        var texts: [String: String] = [:]
        for pair in (entries("values") + [overrides]).flatMap({ $0.split(separator: " ") }) {
            let name = pair.prefix { $0 != "=" }
            texts[String(name)] = pair.dropFirst(name.count + 1).replacing("~", with: " ").description
        }
        var arguments = CommandArguments(prefix: prefix)
        for parameter in parameters where texts[parameter.name] != "" {
            let text = texts[parameter.name] ?? parameter.choices.first ?? "1"
            let items = text.split(separator: ",").map(String.init)
            arguments[parameter.name] =
                switch parameter.type {
                case "CephBool": .bool(text == "1")
                case "CephInt", "CephOsdName":
                    parameter.isList ? .ints(items.compactMap { Int64($0) }) : .int(Int64(text) ?? 1)
                case "CephFloat": .float(Double(text) ?? 1)
                default: parameter.isList ? .strings(items) : .string(text)
                }
        }
        return arguments
    }

    private func namesRead(by arguments: CommandArguments, on store: any KeyValueReader) throws -> Set<String>
    {
        let names = Mutex(Set<String>())
        let sandbox = try MonitorSandbox(on: store)
        for line in entries("before \(arguments.prefix):") {
            try sandbox.require(line.split(separator: " ").map(String.init))
        }
        @Sendable func note(_ prefix: String, _ name: String) {
            if prefix == arguments.prefix { names.withLock { _ = $0.insert(name) } }
        }
        let takesCrushMap =
            ["osd setcrushmap", "osd crush set"].contains(arguments.prefix) && !arguments.has("id")
        let input = takesCrushMap ? CephEncoder.encode(sandbox.osdMap.crush) : ByteBuffer()
        do {
            _ = try CommandArguments.readObserver.withValue(note) {
                try sandbox.run(arguments, input: input)
            }
        } catch MonitorSandbox.Failure.noReply {
            // The handler has run, and waits for a daemon.
        }
        return names.withLock { $0 }
    }
}
