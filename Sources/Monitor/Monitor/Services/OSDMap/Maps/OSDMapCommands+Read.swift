import CephEncoding
import CephTypes
import NIOCore

// Read-only commands for the map as a whole.

extension OSDMapService {
    static let readCommands: [Command] = [
        .read("osd stat") { (service: OSDMapService, call) in
            call.byLinesIfPlain(
                call.reply(plain: service.map.summaryText(at: service.environment.now, withEpoch: true)) {
                    formatter in
                    formatter.object("osdmap") { service.map.dumpSummary(to: &$0) }
                })
        },
        .document("osd dump") { (service: OSDMapService, call) in
            let (map, form) = (try service.shownMap(call), call.form)
            return { form.reply(plain: map.printed(at: form.level)) { $0.dump("osdmap", map) }.byLines() }
        },
        .read("osd ls") { (service: OSDMapService, call) in
            _ = try service.chosenMap(call)
            // From the present map, whatever epoch is requested.
            let osds = service.map.osdNumbers.filter(service.map.exists)
            return call.reply(plain: osds.map(String.init).joined(separator: "\n")) {
                $0.ints("osds", each: "osd", osds)
            }.byLines()
        },
        .read("osd info") { (service: OSDMapService, call) in
            let map = service.map
            guard let osd = try osd(call) else {
                let lines = map.osdNumbers.filter(map.exists).map { map.printedOSD($0) + "\n" }
                return call.reply(plain: lines.joined()) { map.dumpOSDs(to: &$0) }.byLines()
            }
            guard map.exists(osd) else { throw CommandError(.invalid, "osd.\(osd) does not exist") }
            return call.reply(plain: map.printedOSD(osd) + "\n") { formatter in
                formatter.object("osd_info") { map.dumpOSD(osd, to: &$0) }
            }.byLines()
        },
        .read("osd getmap") { (service: OSDMapService, call) in
            let (map, bytes) = try service.chosenMap(call)
            return CommandReply(status: "got osdmap epoch \(map.epoch)", output: bytes)
        },
        .read("osd getmaxosd") { (service: OSDMapService, call) in
            let map = service.map
            return call.byLinesIfPlain(
                call.reply(plain: "max_osd = \(map.maxOSD) in epoch \(map.epoch)") { formatter in
                    formatter.object("getmaxosd") {
                        $0.int("epoch", map.epoch)
                        $0.int("max_osd", map.maxOSD)
                    }
                })
        },
        .read("osd utilization") {
            (service: OSDMapService, call) in
            guard let utilization = service.map.utilization else { return CommandReply() }
            return call.reply(plain: utilization.text) { $0.dump("utilization", utilization) }
        },
        .read("osd get-require-min-compat-client") { (service: OSDMapService, _) in
            CommandReply(text: "\(service.map.requireMinCompatClient)\n")
        },
        blocklistList("osd blocklist ls"),
        blocklistList("osd blacklist ls"),
    ]

    private static func blocklistList(_ words: String) -> Command {
        .read(words) { (service: OSDMapService, call) in
            let map = service.map
            func text(_ address: EntityAddress, _ time: UTime) -> String { "\(address) \(time)\n" }
            var reply = call.reply(
                plain: map.blocklist.map { text($0.address, $0.time) }.joined()
                    + map.rangeBlocklist.map { text($0.key, $0.value) }.joined()
            ) { formatter in
                func list(_ name: String, _ key: String, _ entries: [(EntityAddress, UTime)]) {
                    formatter.array(name) { list in
                        for (address, time) in entries {
                            list.object("entry") {
                                $0.string(key, address.addressAndNonce)
                                $0.stream("until", time)
                            }
                        }
                    }
                }
                list("blocklist", "addr", map.blocklist.map { ($0.address, $0.time) })
                list("range_blocklist", "range", map.rangeBlocklist.map { ($0.key, $0.value) })
            }
            reply.status = "listed \(map.blocklist.count + map.rangeBlocklist.count) entries"
            return reply
        }
    }
}
