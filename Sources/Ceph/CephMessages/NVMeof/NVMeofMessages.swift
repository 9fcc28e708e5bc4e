/// The messages between NVMe-oF gateways and monitors, since 19.2.
package enum NVMeofMessages {
    package static let all: [any CephMessage.Type] = [MNVMeofGwBeacon.self, MNVMeofGwMap.self]
}
