import CephCluster
import CephCommon
import CephEncoding
import CephMessages

// Subscriptions to maps of file systems (src/mon/MDSMonitor.cc, check_sub).

extension MDSMapService {
    package func checkSubscriptions(of session: Session) {
        guard map.epoch > 0 else { return }
        for name in session.subscriptions.keys.sorted() { checkSubscription(name, of: session) }
    }

    /// Sends a session the new version of the map that it subscribed to under this name: `fsmap`,
    /// `fsmap.user`, `mdsmap` or `mdsmap.ID`. Other names belong to other services.
    func checkSubscription(_ name: String, of session: Session) {
        guard let subscription = session.subscriptions[name], isFSMapSubscription(name) else { return }
        let visible = map.visible(to: session)
        guard subscription.next <= UInt64(visible.epoch) else { return }
        switch name {
        case "fsmap":
            context.push(MFSMap(epoch: visible.epoch, fsMap: visible, release: context.release), to: session)
            advanceSubscription(name, session, UInt64(visible.epoch))
        case "fsmap.user":
            context.push(MFSMapUser(epoch: visible.epoch, fsMap: visible.names), to: session)
            advanceSubscription(name, session, UInt64(visible.epoch))
        default:
            guard let mdsMap = mdsMap(for: session, named: name, in: visible),
                subscription.next <= UInt64(mdsMap.epoch)
            else { return }
            context.push(message(mdsMap), to: session)
            advanceSubscription(name, session, UInt64(mdsMap.epoch))
        }
    }

    private func isFSMapSubscription(_ name: String) -> Bool {
        name == "fsmap" || name == "fsmap.user" || name == "mdsmap" || name.hasPrefix("mdsmap.")
    }

    private func advanceSubscription(_ name: String, _ session: Session, _ epoch: UInt64) {
        if session.subscriptions[name]?.isOneTime == true {
            session.subscriptions[name] = nil
        } else {
            session.subscriptions[name]?.next = epoch + 1
        }
    }

    /// The message that carries a file system's map. Since 18.2, its separate field for the name stays empty.
    func message(_ mdsMap: MDSMap) -> MMDSMap {
        MMDSMap(
            fsid: context.monmap.fsid, epoch: mdsMap.epoch, encoded: context.encoded(mdsMap),
            fsName: context.release < .quincy ? mdsMap.fsName : "", release: context.release)
    }

    /// An MDS gets the map of its own file system. A client gets the one that it names, or the default one; nil if
    /// there is none.
    private func mdsMap(for session: Session, named name: String, in map: FSMap) -> MDSMap? {
        if session.name.type == .mds { return mdsMap(forDaemon: session, in: map) }
        let suffix = name.dropFirst("mdsmap.".count)
        let wanted = suffix.isEmpty ? map.legacyClientFSCID : try? CephNumberText.int32(suffix)
        return wanted.flatMap { map.filesystems[$0]?.mdsMap }
    }

    /// A standby gets a map that contains only itself.
    private func mdsMap(forDaemon session: Session, in map: FSMap) -> MDSMap? {
        let gid = map.allInfo.elements.last { $0.value.addresses == session.addresses }?.key
        if let gid, let fscid = map.roles[gid], let filesystem = map.filesystems[fscid] {
            return filesystem.mdsMap
        }
        var alone = MDSMap.null
        alone.epoch = map.epoch
        if let gid, let info = map.standbyDaemons[gid] {
            alone.info[gid] = info
            alone.epoch = map.standbyEpochs[gid] ?? map.epoch
        }
        return alone
    }
}

extension FSMap {
    fileprivate var names: FSMapUser {
        FSMapUser(
            epoch: epoch, legacyClientFSCID: legacyClientFSCID,
            filesystems: filesystems.mapValues(\.mdsMap.fsName))
    }
}

extension FSMap {
    /// The map restricted to the file systems that a session's capabilities name, if they name any.
    package func visible(to session: Session) -> FSMap {
        var visible = self
        visible.filter(allowed: session.caps.allowedFileSystems)
        return visible
    }
}
