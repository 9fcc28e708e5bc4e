import CephCluster
import CephCommon
import CephEncoding

extension MgrMap {
    /// The plain-text table of `ceph mgr module ls`, since 17.
    /// - Parameter release: the monitors' release, which determines the always-on modules.
    func moduleTable(for release: CephRelease) -> String {
        let alwaysOn = alwaysOnModules(for: release)
        var table = TextTable()
        table.column("MODULE", .left, .left)
        table.column("", .left, .left)
        for name in alwaysOn {
            table.row([
                name,
                forceDisabledModules.contains(name) ? "off (always on but force-disabled)" : "on (always on)",
            ])
        }
        for name in modules where !alwaysOn.contains(name) { table.row([name, "on"]) }
        for module in availableModules where !modules.contains(module.name) && !alwaysOn.contains(module.name)
        {
            table.row([module.name, "-"])
        }
        return table.description
    }
}
