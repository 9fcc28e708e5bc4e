import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Commands that show the OSD map.
struct OSDMapReadCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        read("osd stat") { handler, call in
            call.byLinesIfPlain(
                call.reply(plain: handler.committed.summaryText(at: handler.environment.now, withEpoch: true))
                {
                    formatter in
                    formatter.object("osdmap") { handler.committed.dumpSummary(to: &$0) }
                })
        },
        cachedRead("osd dump") { handler, call in
            let (map, form) = (try handler.shownMap(call), call.form)
            return { form.reply(plain: map.printed(at: form.release)) { $0.dump("osdmap", map) }.byLines() }
        },
        read("osd ls") { handler, call in
            _ = try handler.chosenMap(call)
            // From the present map, whatever epoch is requested.
            let osds = handler.committed.osdNumbers.filter(handler.committed.exists)
            return call.reply(plain: osds.map(String.init).joined(separator: "\n")) {
                $0.ints("osds", each: "osd", osds)
            }.byLines()
        },
        cachedRead("osd info") { handler, call in
            let (committed, form) = (handler.committed, call.form)
            guard let osd = try call.osd() else {
                return {
                    form.reply(
                        plain: committed.osdNumbers.filter(committed.exists).map {
                            committed.printedOSD($0) + "\n"
                        }.joined()
                    ) { committed.dumpOSDs(to: &$0) }.byLines()
                }
            }
            guard committed.exists(osd) else { throw CommandError(.invalid, "osd.\(osd) does not exist") }
            return {
                form.reply(plain: committed.printedOSD(osd) + "\n") { formatter in
                    formatter.object("osd_info") { committed.dumpOSD(osd, to: &$0) }
                }.byLines()
            }
        },
        read("osd getmap") { handler, call in
            let (map, bytes) = try handler.chosenMap(call)
            return CommandReply(status: "got osdmap epoch \(map.epoch)", output: bytes)
        },
        read("osd getmaxosd") { handler, call in
            let committed = handler.committed
            return call.byLinesIfPlain(
                call.reply(plain: "max_osd = \(committed.maxOSD) in epoch \(committed.epoch)") { formatter in
                    formatter.object("getmaxosd") {
                        $0.int("epoch", committed.epoch)
                        $0.int("max_osd", committed.maxOSD)
                    }
                })
        },
        cachedRead("osd utilization") { handler, call in
            let (committed, form) = (handler.committed, call.form)
            return {
                guard let utilization = committed.utilization else { return CommandReply() }
                return form.reply(plain: utilization.text) { $0.dump("utilization", utilization) }
            }
        },
        read("osd get-require-min-compat-client") { handler, _ in
            CommandReply(text: "\(handler.committed.requireMinCompatClient)\n")
        },
        blocklistList("osd blocklist ls"),
        blocklistList("osd blacklist ls"),
    ]

    private static func blocklistList(_ prefix: String) -> Command<OSDMapService> {
        read(prefix) { handler, call in
            let committed = handler.committed
            let renewals = handler.service.expiries.certainRenewals
            func entry(_ address: EntityAddress, _ listed: UTime) -> (EntityAddress, UTime) {
                (address, renewals.expiry(of: address, listed: listed))
            }
            let addresses = committed.blocklist.map { entry($0.address, $0.time) }
            let ranges = committed.rangeBlocklist.map { entry($0.key, $0.value) }
            let lines = (addresses + ranges).map { address, time in "\(address) \(time)\n" }
            var reply = call.reply(plain: lines.joined()) { formatter in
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
                list("blocklist", "addr", addresses)
                list("range_blocklist", "range", ranges)
            }
            reply.status = "listed \(lines.count) entries"
            return reply
        }
    }
}
