/// The messages between NVMe-oF gateways and monitors, since 19.2.
public enum NVMeofMessages {
    public static let all: [any CephMessage.Type] = [MNVMeofGwBeacon.self, MNVMeofGwMap.self]
}
