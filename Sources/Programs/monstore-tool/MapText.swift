import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import CephTypes
import NIOCore
import ToolAdvice

/// Prints a map in the text format of Ceph's tools, or as JSON or XML.
struct MapText {
    /// The name that `get` takes: `osdmap`, `crushmap`, `auth`, …
    let name: String
    /// The stored value. For `crushmap`, this is the OSD map that contains it.
    let value: ByteBuffer
    /// The release whose fields and texts are shown.
    let release: CephRelease

    func write(_ style: CephFormatter.Style?, to output: inout Output) throws {
        guard let style else {
            // ceph-monstore-tool drops empty lines. A CRUSH map keeps them here, to match crushtool.
            if name == "crushmap" { return try output.write(text) }
            return try output.write(CephFormatter.streamed(try text.cephBytes))
        }
        // Like osdmaptool, writes JSON without a line break at the end.
        try output.write(CephFormatter.format(record, as: style, named: name, release: release))
    }

    private var record: any CephRecord {
        get throws {
            switch name {
            case "osdmap": return try OSDMap.decode(from: value)
            case "crushmap": return try OSDMap.decode(from: value).crush
            default:
                guard let record = try StoredValues.decode(value, prefix: name, key: "1") else {
                    throw ToolError(.corrupt, "cannot print \(name) as text: unknown value type")
                }
                return record
            }
        }
    }

    /// The output of ceph-monstore-tool's `get --readable`.
    private var text: String {
        get throws {
            switch try record {
            case let map as OSDMap: return map.printed(at: release)
            case let map as CrushMap: return try map.decompiled(at: release)
            case let map as MonMap: return map.text(at: release)
            case let map as FSMap: return map.text(at: release)
            case let record: return CephFormatter.format(record, as: .json, release: release)
            }
        }
    }
}
