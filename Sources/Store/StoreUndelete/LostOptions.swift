import CephCluster
import CephCommon
import CephEncoding
import NIOCore
import StoreContents
import StoreHistory
import StoreModel

/// Finds changed or removed options of the central configuration.
enum LostOptions {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [RestorableItem] {
        let modules = try now.mgrMap.availableModules
        return try StoredKeyChange.all(before, now).compactMap { change -> RestorableItem? in
            guard change.key.hasPrefix(ConfigMap.keyPrefix) else { return nil }
            let (who, name) = ConfigMap.parseKey(String(change.key.dropFirst(ConfigMap.keyPrefix.count)))
            let (old, new) = (
                String(cephBytes: change.old.byteArray), change.new.map { String(cephBytes: $0.byteArray) }
            )
            let isSecret = SecretText.isSecret(option: name)
            let shown = { (value: String) in
                isSecret ? SecretText.mask : "'\(SecretText.maskingURLs(in: value))'"
            }
            // `config set` refuses a name that the release does not know, unless it is forced.
            let isKnown = ConfigOptionTable.option(named: name) != nil || isOption(name, of: modules)
            var script = RestoreScript()
            if old.utf8.allSatisfy({ $0 < 0x80 }) {
                // `ceph` takes a word that starts with two dashes for an option, unless the argument is named.
                let value = old.hasPrefix("-") ? "--value=\(old)" : old
                script.ceph(
                    ["config", "set", who.isEmpty ? "global" : who, name, value]
                        + (isKnown ? [] : ["--force"]))
            } else {
                script.remark(
                    "'config set' accepts only ASCII. With this command, daemons get the value at the next change of any option."
                )
                script.ceph(
                    "config-key", "set", change.key, input: .bytes(.init(name: name, bytes: change.old)))
            }
            return RestorableItem(
                .config, who.isEmpty ? "global" : who, name, isChanged: new != nil,
                summary: "was \(shown(old))" + (new.map { ", is \(shown($0))" } ?? ""), script: script)
        }
    }

    /// Whether it is `mgr/MODULE/OPTION` of a module that the managers have.
    private static func isOption(_ name: String, of modules: [ModuleInfo]) -> Bool {
        let parts = name.split(separator: "/", maxSplits: 2)
        guard parts.count == 3, parts[0] == "mgr" else { return false }
        return modules.contains { module in
            module.name == parts[1] && module.options.contains { $0.key == parts[2] }
        }
    }
}

/// Finds changed or removed config-keys.
enum LostConfigKeys {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [RestorableItem] {
        try StoredKeyChange.all(before, now).compactMap { change -> RestorableItem? in
            guard !change.key.hasPrefix(ConfigMap.keyPrefix),
                !change.key.hasPrefix(ConfigChangeSet.historyPrefix)
            else { return nil }
            var script = RestoreScript()
            let file = RestoreScript.File(name: "config-key", bytes: change.old)
            if change.old.readableBytes == 0 {
                script.ceph("config-key", "set", change.key, "")
            } else {
                script.ceph("config-key", "set", change.key, input: .bytes(file))
            }
            return RestorableItem(
                .configKey, change.key, isChanged: change.new != nil,
                summary: "had \(counted(change.old.readableBytes, "byte"))", script: script)
        }
    }
}

/// A stored key that was removed or changed.
private struct StoredKeyChange {
    let key: String
    let old: ByteBuffer
    let new: ByteBuffer?

    static func all(_ before: ClusterState, _ now: ClusterState) throws -> [StoredKeyChange] {
        var changes: [StoredKeyChange] = []
        try before.reader.forEach(prefix: StorePrefix.configKeys) { _, key, value in
            let name = String(cephBytes: key)
            let old = ByteBuffer(bytes: value)
            let new = try now.reader.value(of: StoreKey(StorePrefix.configKeys, name))
            if new != old { changes.append(StoredKeyChange(key: name, old: old, new: new)) }
            return true
        }
        return changes
    }
}
