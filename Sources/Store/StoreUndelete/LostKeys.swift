import ByteText
import CephCluster
import CephEncoding
import NIOCore
import StoreContents

/// Finds auth entities that were removed, or whose key or capabilities changed.
enum LostKeys {
    static func find(_ before: ClusterState, _ now: ClusterState) throws -> [RestorableItem] {
        let (present, release) = (try now.keys, try now.reader.minMonRelease())
        return try before.keys.compactMap { name, auth -> RestorableItem? in
            let current = present[name]
            var parts: [String] = []
            if let current {
                if current.key != auth.key { parts.append("another key") }
                if current.caps != auth.caps { parts.append("other capabilities") }
                guard !parts.isEmpty else { return nil }
            }
            let caps = auth.capTexts.map { "\($0.service) '\($0.text)'" }.joined(separator: ", ")
            return RestorableItem(
                .auth, "\(name)", isChanged: current != nil,
                summary: (parts.isEmpty ? "" : "\(parts.joined(separator: ", ")) now; ")
                    + "had \(caps.isEmpty ? "no capabilities" : caps)",
                script: script(KeyRing([name: auth]), name: "\(name)", release: release))
        }
    }

    /// - Parameter release: the release of the monitors that will import the keyring.
    static func script(_ keyring: KeyRing, name: String, release: CephRelease) -> RestoreScript {
        var script = RestoreScript()
        var plain = keyring
        for (entity, _) in keyring.keys { plain.keys[entity]?.pendingKey = CryptoKey() }
        let text = text(of: plain)
        // Names and capabilities may contain characters that the text format cannot represent. Monitors before
        // reef abort on non-ASCII text, but accept a binary keyring; later monitors accept only text.
        let isSafe = release >= .reef || text.utf8.allSatisfy { $0 < 0x80 }
        if (try? KeyRing(text: text)) == plain, isSafe, Escape.isPasteable(text) || release >= .reef {
            script.ceph("auth", "import", input: .document(text))
        } else {
            let file = RestoreScript.File(name: "\(name).keyring", bytes: plain.binary)
            script.ceph("auth", "import", input: .bytes(file))
        }
        return script
    }

    /// A keyring in `ceph.conf` syntax, with the characters escaped that mean something there. It is indented with spaces,
    /// because a pasted tab makes a shell complete words.
    private static func text(of keyring: KeyRing) -> String {
        var text = ""
        for (name, auth) in keyring.keys {
            text += "[\(Escape.keyring("\(name)", endingAt: "]"))]\n    key = \(auth.key)\n"
            for (service, cap) in auth.capTexts {
                let value = Escape.keyring(cap, endingAt: "\"")
                text += "    caps \(service) = \"\(value)\"\n"
            }
        }
        return text
    }
}
