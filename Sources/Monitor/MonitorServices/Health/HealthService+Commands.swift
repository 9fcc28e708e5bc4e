import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import NIOCore

extension HealthService {
    static let healthCommands: [Command<HealthService>] = [
        .write("health mute") { service, call in
            try service.mute(call.arguments)
            return .propose(CommandReply())
        },
        .write("health unmute") { service, call in
            if let code = try call.arguments.string("code") {
                service.pendingMutes.removeValue(forKey: code)
            } else {
                service.pendingMutes.removeAll()
            }
            return .propose(CommandReply())
        },
    ]

    private func mute(_ arguments: CommandArguments) throws {
        guard let code = try arguments.string("code"), !code.isEmpty else {
            throw CommandError(.invalid, "must specify an alert code to mute")
        }
        var mute = HealthMute(code: code, isSticky: try arguments.bool("sticky"))
        if let text = try arguments.string("ttl") {
            do throws(ConfigValueError) {
                let seconds = try Timespan.seconds(text, wraps: false)
                guard seconds != 0 else { throw ConfigValueError("timespan = 0") }
                guard seconds <= Int64(UInt32.max - context.latestNow.seconds) else {
                    throw ConfigValueError("it ends after the year 2106")
                }
                mute.expires = context.latestNow.advanced(by: .seconds(seconds))
            } catch {
                throw CommandError(.invalid, "invalid duration: \(text) (\(error.description))")
            }
        }
        if !mute.isSticky {
            guard let check = report.checks.checks[code] else {
                throw CommandError(.noEntry, "health alert \(code) is not currently raised")
            }
            mute.count = check.count
            mute.summary = check.summary
        }
        pendingMutes[code] = mute
    }
}
