import CephTypes
import NIOCore

func printMonitors(value: ByteBuffer) throws {
    let monMap = try MonMap.decode(from: value)
    for name in monMap.ranks {
        print(name, monMap.monitors[name]?.publicAddresses.description ?? "")
    }
    print(CephFormatter.format(monMap, as: .jsonPretty))
}

func printPlacements(value: ByteBuffer) throws {
    let record = try StoredValues.decode(value, prefix: "osdmap", key: "full_19")
    guard let osdMap = record as? OSDMap else { return }
    let mapper = PGMapper(osdMap)
    for seed in 0..<8 {
        print(mapper.placement(of: PGID(pool: 1, seed: UInt32(seed))))
    }
    print("placed the PGs of epoch \(osdMap.epoch)")
}
