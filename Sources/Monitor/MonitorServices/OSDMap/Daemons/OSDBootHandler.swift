import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes

/// Handles the boot message of an OSD: checks that the OSD may join, and marks it up.
package struct OSDBootHandler: OSDMapComponent {
    let service: OSDMapService

    package init(service: OSDMapService) { self.service = service }

    func preprocess(_ message: MOSDBoot, _ request: Request) throws -> Bool {
        let session = request.session
        guard message.superblock.clusterFSID == context.monmap.fsid,
            let osd = service.sender(of: request), osd >= 0
        else {
            environment.log(
                0, .mon,
                "boot of \(session.name) ignored: it belongs to cluster \(message.superblock.clusterFSID)"
            )
            return true
        }
        guard !session.addresses.front.socket.isBlank else {
            environment.log(0, .mon, "boot of \(session.name) ignored: its address is blank")
            return true
        }
        service.storeGuard.noteContact(session, with: UInt64(message.superblock.currentEpoch))
        if let reason = reasonToRefuse(message) {
            context.clusterLog(
                .info,
                "disallowing boot of \(reason.kind) \(session.name) \(session.addresses) \(reason.text)")
            return true
        }
        guard committed.allowCrimson || message.metadata["osd_type"] != "crimson" else {
            context.clusterLog(.info, Self.crimsonRefusal)
            return true
        }
        let start = message.superblock.currentEpoch &+ 1
        if service.isFromUpOSD(request),
            committed.clusterAddresses[Int(osd)].legacyEquals(message.clusterAddresses)
        {
            try service.publisher.sendLatest(request, from: start)
            return true
        }
        if committed.exists(osd) {
            let uuid = committed.osdUUIDs[Int(osd)]
            if !uuid.isZero, uuid != message.superblock.osdFSID {
                environment.log(
                    7, .mon,
                    "boot of osd.\(osd) ignored: its uuid is \(message.superblock.osdFSID), not \(uuid)")
                return true
            }
            if committed.osdInfos[Int(osd)].upFrom > message.paxos.version,
                service.addresses(of: osd).legacyEquals(session.addresses)
            {
                try service.publisher.sendLatest(request, from: start)
                return true
            }
        }
        guard service.policy.mayMarkUp(osd) else {
            try service.publisher.sendLatest(request, from: start)
            return true
        }
        return false
    }

    private static let crimsonRefusal =
        "Disallowing boot of crimson-osd without allow_crimson OSDMap flag.  Run ceph osd set-allow-crimson to set"
        + " allow_crimson flag.  Note that crimson-osd is considered unstable and may result in crashes or data loss. "
        + " Its usage should be restricted to testing and development."

    private func reasonToRefuse(_ message: MOSDBoot) -> (kind: String, text: String)? {
        let features = CephFeatures(rawValue: message.features)
        let needed: [(CephFeatures, String)] = [
            (.serverLuminous, "SERVER_LUMINOUS"), (.serverJewel, "SERVER_JEWEL"),
            (.serverKraken, "SERVER_KRAKEN"), (.osdRecoveryDeletes, "OSD_RECOVERY_DELETES"),
        ]
        let missing = needed.filter { !features.contains($0.0) }.map { "CEPH_FEATURE_" + $0.1 }
        if !missing.isEmpty {
            return ("OSD", "because the osd lacks \(missing.joined(separator: ";"))")
        }
        // OSDs may be two releases older than the monitors.
        let oldest = CephRelease(rawValue: context.release.rawValue - 2)
        if context.release >= .quincy, let needed = ReleaseRequirements.of(oldest)?.connections,
            !features.contains(needed)
        {
            return ("OSD", "because the osd lacks CEPH_FEATURE_SERVER_\(oldest.name.uppercased())")
        }
        if let (kind, oldest) = tooNew(features) {
            return ("\(kind)+ OSD", "because require_osd_release < \(oldest)")
        }
        if committed.requireOSDRelease >= .luminous, committed.flags.contains(.pgLogHardLimit),
            !features.contains(.osdPGLogHardLimit)
        {
            return (
                "OSD",
                "because 'pglog_hardlimit' osdmap flag is set and OSD lacks the OSD_PGLOG_HARDLIMIT feature"
            )
        }
        if committed.stretchModeEnabled, !features.contains(.stretchMode) {
            return ("OSD", "because stretch mode is on and OSD lacks support")
        }
        return nil
    }

    /// An OSD can read data from at most two releases before its own. A monitor can check this only for releases up to
    /// its own.
    private func tooNew(_ features: CephFeatures) -> (CephRelease, CephRelease)? {
        ReleaseRequirements.all.lazy
            .filter { [context] in
                $0.release >= .octopus && $0.release <= min(context.release, features.readableRelease)
            }
            .map { ($0, CephRelease(rawValue: $0.release.rawValue - 2)) }
            .first { [committed] in committed.requireOSDRelease < $1 && features.contains($0.connections) }
            .map { ($0.release, $1) }
    }

    func prepare(_ message: MOSDBoot, _ request: Request) throws -> RequestOutcome {
        guard let osd = service.sender(of: request), osd >= 0, osd < next.maxOSD else {
            environment.log(1, .mon, "boot from \(request.session.name) >= max_osd \(next.maxOSD)")
            return .replied
        }
        if committed.isUp(osd) || next.isUp(osd) {
            // The map still has the OSD's previous process as up, so mark that process down first.
            if committed.isUp(osd), next.isUp(osd) { draft.toggle(osd, .up) }
            return .retry(.whenCommitted)
        }
        markUp(osd, message, request)
        let (name, addresses) = (request.session.name, request.session.addresses)
        return .changed { [self] in
            context.clusterLog(.info, "\(name) \(addresses) boot")
            try service.publisher.sendLatest(request, from: message.superblock.currentEpoch &+ 1)
        }
    }

    private func markUp(_ osd: Int32, _ message: MOSDBoot, _ request: Request) {
        let block = message.superblock
        draft.markUp(
            osd, client: request.session.addresses, cluster: message.clusterAddresses,
            heartbeats: (message.heartbeatBackAddresses, message.heartbeatFrontAddresses))
        if !next.exists(osd) || next.osdUUIDs[Int(osd)] != block.osdFSID {
            draft.setUUID(of: osd, to: block.osdFSID)
        }
        let info = next.osdInfos[Int(osd)]
        // An OSD without any maps has lost its old data. An OSD that may have maps is not marked lost; if its data is
        // gone, its PGs wait for `osd lost`.
        if block.hasMaps == false, next.exists(osd), info.upFrom > info.lostAt {
            draft.setLostEpoch(of: osd, to: committed.epoch)
        }
        ifKept {
            service.timeouts.noteBoot(of: osd)
            service.metadataStore.set(message.metadata, of: osd)
        }
        if block.mounted > info.lastCleanBegin
            || (block.mounted == info.lastCleanBegin && block.cleanThrough > info.lastCleanEnd)
        {
            draft.setCleanInterval(of: osd, to: Pair(block.mounted, block.cleanThrough))
        }
        updateLagginess(of: osd, isFirstBoot: message.bootEpoch == 0)
        let features = message.features != 0 ? message.features : request.session.features.rawValue
        draft.withXInfo(of: osd, in: next) { $0.features = features }
        markInIfWanted(osd)
    }

    /// Marks an OSD up as if it had booted, for a ``MonitorSandbox``.
    package func simulateBoot(of osd: Int32) {
        guard next.exists(osd), !next.isUp(osd), !next.isDestroyed(osd), service.policy.mayMarkUp(osd) else {
            return
        }
        let addresses = EntityAddressVector()
        draft.markUp(osd, client: addresses, cluster: addresses, heartbeats: (addresses, addresses))
        let features = CephFeatures.all(of: context.release).rawValue
        draft.withXInfo(of: osd, in: next) { if $0.features == 0 { $0.features = features } }
        markInIfWanted(osd)
    }

    /// Updates an OSD's laggy statistics. An OSD that boots again without having restarted was only slow, and gets a
    /// longer grace period.
    private func updateLagginess(of osd: Int32, isFirstBoot: Bool) {
        let weight = settings.laggyWeight
        let (now, most) = (environment.now, settings.laggyMaxInterval)
        draft.withXInfo(of: osd, in: next) { info in
            func interval(_ value: Double) -> UInt32 { UInt32(min(max(value, 0), 1e9)) }
            if isFirstBoot {
                info.laggyProbability = Float(Double(info.laggyProbability) * (1 - weight))
                info.laggyInterval = interval(Double(info.laggyInterval) * (1 - weight))
                return
            }
            if info.downStamp.seconds != 0 {
                var span = Double(now.seconds) - Double(info.downStamp.seconds)
                if most > 0 { span = min(span, Double(most)) }
                info.laggyInterval = interval(span * weight + Double(info.laggyInterval) * (1 - weight))
            }
            info.laggyProbability = Float(weight + Double(info.laggyProbability) * (1 - weight))
        }
    }

    private func markInIfWanted(_ osd: Int32) {
        let state: OSDState = next.exists(osd) ? next.state(of: osd) : .new
        let isWanted =
            settings.marksAutoOutIn && state.contains(.autoOut)
            || settings.marksNewIn && state.contains(.new) || settings.marksIn
        guard isWanted, service.policy.mayMarkIn(osd) else { return }
        var weight = OSDWeight.in
        draft.withXInfo(of: osd, in: next) {
            if $0.oldWeight > 0 { weight = $0.oldWeight }
            $0.oldWeight = 0
        }
        draft.setWeight(of: osd, to: weight)
    }
}
