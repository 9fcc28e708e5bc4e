import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import Monitor
import NIOCore
import TestClusters

/// One command of the sweep.
struct SweepCall {
    let prefix: String
    var arguments: [String: CommandValue]
    var input = ByteBuffer()
    /// The commands that give this one something to change.
    var preparation: [SweepCall] = []
    var title: String

    init(_ prefix: String, _ arguments: [String: CommandValue] = [:]) {
        (self.prefix, self.arguments, title) = (prefix, arguments, prefix)
    }
}

/// Chooses the arguments that make a command touch as much of a cluster as possible.
struct SweepCalls {
    let map: OSDMap

    /// All OSDs, in the order that is worst for sorted arrays.
    private var everyOSD: CommandValue { .strings(map.osdNumbers.reversed().map { "osd.\($0)" }) }

    var setup: [SweepCall] {
        ["auth import", "config assimilate-conf"].flatMap { widest(CommandSignature($0)) } + [
            SweepCall(
                "fs new", ["fs_name": "fs", "metadata": "pool-3", "data": "pool-4", "force": .bool(true)])
        ]
    }

    func widest(_ signature: CommandSignature) -> [SweepCall] {
        var call = SweepCall(signature.prefix, ["format": "json"])
        for parameter in signature.parameters
        where parameter.isRequired || parameter.name.hasPrefix("yes_i") || parameter.name == "detail" {
            call.arguments[parameter.name] = value(of: parameter)
        }
        (call.input, call.preparation) = (input(of: call.prefix), preparation(of: call.prefix))
        let variants = variants(of: call.prefix)
        return variants.enumerated().map { index, arguments in
            var variant = call
            variant.arguments.merge(arguments) { $1 }
            if variants.count > 1 { variant.title += " #\(index + 1)" }
            return variant
        }
    }

    private static let texts = [
        "pool": "pool-1", "srcpool": "pool-1", "tierpool": "pool-2", "overlaypool": "pool-2", "pgid": "1.7",
        "entity": "osd.7",
        "fs_name": "fs", "filesystem": "fs", "class": "hdd", "bucket": "default", "root": "default",
        "node": "default", "type": "host",
        "name": "rack0", "srcname": "rack0", "source": "host0", "dest": "host1", "item": "osd.7",
        "who": "osd", "flags": "noout,noin",
        "addr": "192.0.2.1:0/1", "property": "property_20", "app": "rbd", "val": "1", "version": "squid",
        "crush_rule": "replicated",
        "uuid": "00000000-0000-0000-0000-000000000001", "peering_crush_bucket_barrier": "host",
    ]

    private func value(of parameter: CommandParameter) -> CommandValue {
        switch (parameter.type, parameter.name) {
        case ("CephBool", _): .bool(true)
        case ("CephFloat", _): parameter.isList ? .floats([0.5]) : .float(0.5)
        case ("CephInt", _): .int(2)
        case ("CephOsdName", _): parameter.isList ? .ints([1, 21]) : .int(7)
        case ("CephChoices", _): .string(parameter.choices.first ?? "")
        case (_, "args"): .strings(["root=other"])
        case (_, "caps"): .strings(["mon", "allow r"])
        default: parameter.isList ? everyOSD : .string(Self.texts[parameter.name] ?? "new")
        }
    }

    private func input(of prefix: String) -> ByteBuffer {
        func sections(_ body: String) -> ByteBuffer {
            ByteBuffer(cephText: map.osdNumbers.map { "[osd.\($0)]\n\(body)\n" }.joined())
        }
        return switch prefix {
        case "osd setcrushmap", "osd crush set": map.crush.encoded()
        case "auth import": sections("key = AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==\ncaps mon = \"allow r\"")
        case "config assimilate-conf": sections("osd_max_backfills = 2")
        default: ByteBuffer()
        }
    }

    private func preparation(of prefix: String) -> [SweepCall] {
        let all = ["ids": everyOSD]
        return switch prefix {
        case "osd in": [SweepCall("osd out", all)]
        case "osd rm", "health", "status": [SweepCall("osd down", all)]
        case "osd crush set-device-class": [SweepCall("osd crush rm-device-class", all)]
        case "osd unset-group", "osd rm-noup", "osd rm-nodown", "osd rm-noin", "osd rm-noout":
            [SweepCall("osd set-group", ["flags": "noup,nodown,noin,noout", "who": everyOSD])]
        case "osd crush weight-set create-compat": [SweepCall("osd crush weight-set rm-compat")]
        case "osd crush weight-set reweight", "osd crush weight-set rm":
            [SweepCall("osd crush weight-set create", ["pool": "pool-1", "mode": "flat"])]
        case "osd tier rm", "osd tier remove", "osd tier set-overlay", "osd tier cache-mode":
            [SweepCall("osd tier add", ["pool": "pool-1", "tierpool": "pool-2"])]
        case "fs rm", "fs reset": [SweepCall("fs fail", ["fs_name": "fs"])]
        default: []
        }
    }

    private func variants(of prefix: String) -> [[String: CommandValue]] {
        switch prefix {
        case "osd crush reweight", "osd crush rm", "osd crush remove": [["name": "osd.7"]]
        case "osd crush reweight-subtree", "osd ls-tree": [["name": "default"]]
        case "osd crush add-bucket": [["name": "new", "args": .strings(["rack=rack0"])]]
        case "osd crush class rename": [["srcname": "hdd"]]
        case "osd crush rule rename": [["srcname": "coded"]]
        case "osd crush tree": [["show_shadow": .bool(true)], ["format": "plain"]]
        case "osd dump", "osd tree", "osd info", "auth ls", "config dump", "osd numa-status":
            [[:], ["format": "plain"]]
        case "osd crush weight-set create": [["mode": "positional"]]
        case "osd crush set-tunable": [["value": .int(0)]]
        case "osd setmaxosd": [["newmax": .int(Int64(map.maxOSD) * 2)]]
        case "osd set", "osd unset": [["key": "noout"]]
        case "osd require-osd-release": [["release": "tentacle"]]
        case "osd reweightn":
            [["weights": .string("{\(map.osdNumbers.map { "'\($0)':'60000'" }.joined(separator: ","))}")]]
        case "osd pool create": [["pool": "new", "pg_num": .int(Int64(map.maxOSD))]]
        case "osd pool rm", "osd pool delete": [["pool2": "pool-1"]]
        case "osd pool get": [["var": "all"]]
        case "osd pool set":
            [["var": "size", "val": "4"], ["var": "pgp_num_actual"], ["var": "pg_num", "val": "65536"]]
        case "config set", "config rm": [["name": "osd_max_backfills", "value": "3"]]
        case "config reset": [["num": .int(1)]]
        default: [[:]]
        }
    }
}
