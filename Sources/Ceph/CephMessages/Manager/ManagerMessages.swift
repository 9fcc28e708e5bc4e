/// The messages between managers and monitors, including those with which a monitor reports to the manager
/// like any other daemon.
package enum ManagerMessages {
    package static let all: [any CephMessage.Type] = [
        MMgrBeacon.self, MMgrClose.self, MMgrCommand.self, MMgrCommandReply.self, MMgrConfigure.self,
        MMgrDigest.self, MMgrMap.self, MMgrOpen.self, MMgrReport.self, MMonMgrReport.self, MServiceMap.self,
    ]
}
