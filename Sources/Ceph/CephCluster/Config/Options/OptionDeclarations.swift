/// The declarations of Ceph's options as text, one table per subsystem.
enum OptionDeclarations {
    static let all = [
        common, messenger, monitor, monitorServices, osd, osdQueues, osdServices, osdDebugging, blueStore,
        blueStoreCaches, fileStore, manager, gateway, gatewayAccounts, gatewayIdentity, gatewayRequests,
        gatewayServices, gatewayThreads, blockDevice, metadata, metadataBalancing, fileClient,
    ]
}
