import CephCommands
import CephEncoding

/// Checks, adds and removes an OSD's keys in the services that keep them.
struct OSDSecretStore: OSDMapComponent {
    let service: OSDMapService

    private var secretKeepers: [any OSDSecretKeeper] { service.dependencies.secretKeepers }

    /// - Parameter areKnown: whether the OSD exists already, so that its secrets must be the same.
    func checkSecrets(_ secrets: OSDSecrets, areKnown: Bool) throws {
        guard !secrets.isEmpty else { return }
        guard !secretKeepers.isEmpty else {
            throw CommandError(.notSupported, "no service stores OSD secrets; add them with `ceph auth`")
        }
        for keeper in secretKeepers {
            try keeper.mustBeWriteable()
            let isSame = try keeper.checkOSDSecrets(secrets)
            if areKnown, !isSame {
                throw CommandError(.exists, "osd.\(secrets.osd) exists but secrets do not match")
            }
        }
    }

    func addSecrets(_ secrets: OSDSecrets) throws {
        guard !secrets.isEmpty else { return }
        ifKept {
            for keeper in secretKeepers {
                try keeper.addOSDSecrets(secrets)
                service.proposeTogether(with: keeper)
            }
        }
    }

    func removeSecrets(of osd: Int32, uuid: CephUUID) throws {
        for keeper in secretKeepers { try keeper.mustBeWriteable() }
        for keeper in secretKeepers {
            guard let remove = try keeper.removalOfOSDSecrets(of: osd, uuid: uuid) else { continue }
            ifKept {
                try remove()
                service.proposeTogether(with: keeper)
            }
        }
    }
}
