import CephCluster
import CephCommon
import CephEncoding
import CephPlacement

/// The fields that `diff` compares: Ceph's dump of a map, and the settings that this dump omits.
package struct ComparedMap: CephDumpable {
    private let map: any CephDumpable

    package init(_ map: any CephDumpable) { self.map = map }

    package func dump(to formatter: inout CephFormatter) {
        map.dump(to: &formatter)
        if let crush = map as? CrushMap {
            formatter.strings("classes", each: "class", crush.classNames.values)
        }
        guard let filesystems = (map as? FSMap)?.filesystems.values.map(\.mdsMap) else { return }
        formatter.strings(
            "inline_data", each: "fs_name", filesystems.filter(\.inlineDataEnabled).map(\.fsName))
    }
}
