import CephCommands
import CephEncoding

/// The keys that come with a new OSD: its cephx key, and the one that unlocks its encrypted disk's key.
struct OSDSecrets {
    let osd: Int32
    let uuid: CephUUID
    var cephx: String?
    var lockbox: String?
    var dmcrypt: String?

    var isEmpty: Bool { cephx == nil }

    /// - Throws: ``CommandError`` if some are missing.
    init(_ parameters: [String: String], osd: Int32, uuid: CephUUID) throws {
        // Silently ignoring names in the wrong case would leave the OSD without keys.
        let names = ["cephx_secret", "cephx_lockbox_secret", "dmcrypt_key"]
        for name in parameters.keys where !names.contains(name) && names.contains(name.lowercased()) {
            throw CommandError(.invalid, "'\(name)' must be in lower case: \(name.lowercased())")
        }
        self.osd = osd
        self.uuid = uuid
        cephx = parameters["cephx_secret"]
        lockbox = parameters["cephx_lockbox_secret"]
        dmcrypt = parameters["dmcrypt_key"]
        guard cephx != nil || (lockbox == nil && dmcrypt == nil) else {
            throw CommandError(.invalid, "requires a cephx secret.")
        }
        guard (lockbox == nil) == (dmcrypt == nil) else {
            throw CommandError(.invalid, "requires both a cephx lockbox secret and a dm-crypt key.")
        }
    }
}
