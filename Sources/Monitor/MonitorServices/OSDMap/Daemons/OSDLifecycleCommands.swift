import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// Commands that create, destroy and purge OSDs.
struct OSDLifecycleCommands: OSDMapCommands {
    let service: OSDMapService

    static let commands: [Command<OSDMapService>] = [
        write("osd lost") { try $0.markLost($1) },
        write("osd destroy-actual") { handler, call in
            try handler.remove(call, how: .destroy)
        },
        write("osd purge-new") { handler, call in
            try handler.remove(call, how: .purgeNew)
        },
        write("osd purge-actual") { handler, call in
            try handler.remove(call, how: .purge)
        },
        write("osd create") { try $0.create($1) },
        write("osd new") { try $0.newOSD($1) },
    ]

    private func markLost(_ call: CommandCall) throws -> RequestOutcome {
        let osd = try call.requiredOSD()
        guard try call.isSure() else {
            throw CommandError(
                .operationNotPermitted,
                "are you SURE?  this might mean real, permanent data loss.  pass --yes-i-really-mean-it if"
                    + " you really do.")
        }
        guard next.exists(osd) else { throw CommandError(.noEntry, "osd.\(osd) does not exist") }
        guard next.isDown(osd) else { throw CommandError(.busy, "osd.\(osd) is not down") }
        let epoch = next.osdInfos[Int(osd)].downAt
        draft.setLostEpoch(of: osd, to: epoch)
        return .propose("marked osd lost in epoch \(epoch)")
    }

    // MARK: Destroying and purging

    private enum Removal { case destroy, purge, purgeNew }

    private func remove(_ call: CommandCall, how: Removal) throws -> RequestOutcome {
        let osd = try call.requiredOSD()
        guard try call.isSure() else {
            throw CommandError(
                .operationNotPermitted,
                "Are you SURE?  Did you verify with 'ceph osd safe-to-destroy'?  This will mean real,"
                    + " permanent data loss, as well as deletion of cephx and lockbox keys. Pass"
                    + " --yes-i-really-mean-it if you really do.")
        }
        guard next.exists(osd) else { return .reply("osd.\(osd) does not exist") }
        guard !next.isUp(osd) else { throw CommandError(.busy, "osd.\(osd) is not `down`.") }
        if how == .destroy, next.isDestroyed(osd) { return .reply("destroyed osd.\(osd)") }
        if how == .purgeNew, !next.state(of: osd).contains(.new) {
            throw CommandError(.operationNotPermitted, "osd.\(osd) is not new")
        }
        if how == .destroy {
            try destroy(osd)
            return .propose(CommandReply(status: "destroyed osd.\(osd)"), now: true)
        }
        var crush = next.crush
        do {
            try crush.removeItem(osd)
        } catch let error as CrushEditError where error.code == .notFound {
            // The OSD was never in the tree.
        } catch {
            throw CommandError(.invalid, "error removing osd.\(osd) from crush")
        }
        if !next.isDestroyed(osd) { try destroy(osd) }
        _ = removeFromMap(osd)
        draft.setCrush(crush)
        return .propose(CommandReply(status: "purged osd.\(osd)"), now: true)
    }

    /// Removes the keys and the UUID of an OSD. Its id stays in use.
    private func destroy(_ osd: Int32) throws {
        try service.secretStore.removeSecrets(of: osd, uuid: next.osdUUIDs[Int(osd)])
        draft.destroy(osd)
    }

    // MARK: Creating

    /// `osd create`, the command that `osd new` replaced in luminous.
    private func create(_ call: CommandCall) throws -> RequestOutcome {
        let given = try call.osd()
        if let given, given < 0 { throw CommandError(.invalid, "invalid osd id value '\(given)'") }
        var uuid = CephUUID.zero
        // Without a UUID the id is ignored.
        var id: Int32?
        if let text = try call.arguments.string("uuid") {
            guard let parsed = CephUUID(text) else {
                throw CommandError(.invalid, "invalid uuid value '\(text)'")
            }
            uuid = parsed
            id = given
        }
        if let id, next.isDestroyed(id) {
            throw CommandError(
                .invalid, "ceph osd create has been deprecated. Please use ceph osd new instead.")
        }
        if let existing = try existingOSD(id, uuid, mustNotExist: true) {
            return .reply(created(existing, call))
        }
        let osd = try add(id ?? allocateID(), uuid)
        return .propose(created(osd, call))
    }

    private func newOSD(_ call: CommandCall) throws -> RequestOutcome {
        guard let text = try call.arguments.string("uuid") else {
            throw CommandError(.invalid, "requires the OSD's UUID to be specified.")
        }
        guard let uuid = CephUUID(text), !uuid.isZero else {
            throw CommandError(.invalid, "invalid UUID value '\(text)'.")
        }
        let wanted = try call.osd()
        if let wanted, wanted < 0 {
            throw CommandError(.invalid, "invalid OSD id; must be greater or equal than zero.")
        }
        let input = call.input.cephText
        let parameters = try FieldText.fields(in: input, of: "the file")
        let isRecreated = wanted.map(next.isDestroyed) ?? false
        if let existing = try existingOSD(wanted, uuid, mustNotExist: !isRecreated) {
            // This is a retry if the secrets match.
            try service.secretStore.checkSecrets(
                OSDSecrets(parameters, osd: existing, uuid: uuid), areKnown: true)
            return .reply(created(existing, call))
        }
        if let wanted, next.exists(wanted), !isRecreated {
            throw CommandError(.invalid, "OSD \(wanted) has not yet been destroyed")
        }
        let osd = wanted ?? allocateID()
        try checkNumber(osd)
        let secrets = try OSDSecrets(parameters, osd: osd, uuid: uuid)
        try service.secretStore.checkSecrets(secrets, areKnown: false)
        try service.secretStore.addSecrets(secrets)
        if isRecreated {
            draft.toggle(osd, .destroyed)
            if !next.state(of: osd).contains(.new) { draft.toggle(osd, .new) }
            // Some clusters have the `up` bit set for OSDs that do not exist.
            if next.state(of: osd).contains(.up) { draft.toggle(osd, .up) }
            draft.setUUID(of: osd, to: uuid)
        } else {
            _ = try add(osd, uuid)
            try setDeviceClass(of: osd, to: parameters["crush_device_class"] ?? "")
        }
        return .propose(created(osd, call), now: true)
    }

    private func created(_ osd: Int32, _ call: CommandCall) -> CommandReply {
        call.byLinesIfPlain(
            call.reply(plain: String(osd)) { formatter in
                formatter.object("created_osd") { $0.int("osdid", osd) }
            })
    }

    /// The existing OSD that matches the request (`validate_osd_create`).
    private func existingOSD(_ id: Int32?, _ uuid: CephUUID, mustNotExist: Bool) throws -> Int32? {
        guard !uuid.isZero else { return nil }
        if let existing = next.osd(withUUID: uuid) {
            if let id, id != existing {
                throw CommandError(.exists, "uuid \(uuid) already in use for different id \(existing)")
            }
            return existing
        }
        guard let id else { return nil }
        if mustNotExist, next.exists(id) {
            throw CommandError(.invalid, "id \(id) already in use and does not match uuid \(uuid)")
        }
        return nil
    }

    /// The lowest free OSD id (`_allocate_osd_id`).
    private func allocateID() -> Int32 {
        let next = next
        return next.osdNumbers.first { !next.exists($0) } ?? next.maxOSD
    }

    private func add(_ osd: Int32, _ uuid: CephUUID) throws -> Int32 {
        try checkNumber(osd)
        draft.addOSD(osd, uuid: uuid, to: next)
        return osd
    }

    /// Rejects very high OSD ids: the map has an entry for every id below the highest.
    private func checkNumber(_ osd: Int32) throws {
        guard Int64(osd) >= settings.maxOSD, osd >= next.maxOSD else { return }
        throw CommandError(
            .invalid, "osd.\(osd) is out of range: mon_max_osd allows numbers below \(settings.maxOSD)")
    }

    private func setDeviceClass(of osd: Int32, to name: String) throws {
        guard !name.isEmpty else { return }
        var crush = next.crush
        crush.maxDevices = max(crush.maxDevices, osd &+ 1)
        if !crush.itemExists(osd) { crush.itemNames[osd] = "osd.\(osd)" }
        // An OSD that has a class already keeps it: this may be a retry.
        guard (try? crush.setDeviceClass(of: osd, to: name)) ?? false else { return }
        draft.setCrush(crush)
    }
}
