/// The messages that MDS daemons send to a monitor, and the file system maps that monitors publish.
package enum MDSMessages {
    package static let all: [any CephMessage.Type] = [
        MFSMap.self, MFSMapUser.self, MMDSBeacon.self, MMDSLoadTargets.self, MMDSMap.self,
    ]
}
