import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import StoreCheck

extension Rescue {
    /// The store that the configuration comes from.
    private var configuration: StoreSource? {
        services.first { $0.kind.service == StorePrefix.keyValues }.flatMap { service in
            inputs.old.first { $0.name == service.source }
        }
    }

    /// Keys of `config-key` that were in corrupt parts of the newest store, and that an older one still has.
    package var filledKeys: [String] { fillings.map(\.key) }

    /// The config-keys of the new store.
    var configKeys: [(key: String, value: ByteBuffer)] { (configuration?.configKeys ?? []) + fillings }

    private var fillings: [(key: String, value: ByteBuffer)] {
        guard let newest = configuration, newest.isCorrupt else { return [] }
        var found: [String: ByteBuffer] = [:]
        var later = [newest]
        for older in inputs.old where older !== newest {
            for key in older.keys(of: StorePrefix.configKeys) where found[key] == nil {
                let storeKey = StoreKey(StorePrefix.configKeys, key)
                // A key outside the corrupt parts is absent because it was removed.
                guard newest.mayHide(storeKey), newest.value(of: storeKey) == nil,
                    !later.contains(where: { $0.hasRemoved(storeKey) })
                else { continue }
                found[key] = older.value(of: storeKey)
            }
            later.append(older)
        }
        return found.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    func fillConfiguration(_ apply: (StoreTransaction) throws -> Void) throws {
        var transaction = StoreTransaction()
        for (key, value) in fillings { transaction.put(StorePrefix.configKeys, key, value) }
        if let configuration, configuration.version(.lastCommitted(StorePrefix.config)) == nil {
            // Derive the version from the config-history keys.
            let versions = configuration.keys(of: StorePrefix.configKeys).compactMap { key in
                key.hasPrefix("config-history/") ? UInt64(key.dropFirst(15).prefix { $0 != "/" }) : nil
            }
            if let last = versions.max() {
                RescuedService.put(last...last, StorePrefix.config, in: &transaction)
            }
        }
        if !transaction.isEmpty { try apply(transaction) }
    }

    /// The keys of encrypted OSDs' disks that were found, by the OSDs' ids.
    package var diskKeys: Set<String> {
        let keys = (configuration?.keys(of: StorePrefix.configKeys) ?? []) + filledKeys
        return Set(
            keys.filter { $0.hasPrefix("dm-crypt/osd/") && $0.hasSuffix("/luks") }
                .map { String($0.dropFirst(13).dropLast(5)) })
    }
}

extension Rescue.Inputs {
    /// The stores that may have the newest config-keys. A later store whose config-keys are all readable rules out the
    /// earlier ones, whatever its counters say: they lie in other blocks, and may be lost or outdated.
    var configKeySources: [StoreSource] {
        let complete = ranking.filter {
            !$0.source.keys(of: StorePrefix.configKeys).isEmpty
                && !$0.source.gaps.contains(where: \.mayHideConfigKeys)
        }
        let outdated = ranking.filter { entry in complete.contains { $0.isLater(than: entry) } }
        return old.filter { source in !outdated.contains { $0.source === source } }
    }
}
