import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephInstallation
import FoundationEssentials
import NIOCore
import SystemSupport

/// The contents of a new store, chosen from all sources, and the keys for its data directory.
package struct RescuePlan {
    package let sources: RecoverySources
    package let rescue: Rescue
    /// Whether no source had the key of `client.admin`, so that a new key was generated.
    package let hasNewAdminKey: Bool
    /// The key of `mon.`: from the sources, or else a new one.
    let monitorKey: CryptoKey

    /// - Parameters:
    ///   - members: the new monitors, as `NAME` or `NAME=ADDRESS`. An element may be a comma-separated list.
    ///   - dataDirectory: names the only monitor if `members` is empty.
    package init(_ sources: RecoverySources, members: [String], dataDirectory: String) throws {
        var inputs = sources.inputs
        inputs.members = Self.parse(members, dataDirectory: dataDirectory)
        inputs.now = UTime(seconds: UTime.now.seconds)
        inputs.installed = InstalledCeph(environment: Invocation.environment).daemonVersion?.numbers
        let own = FileSystem.contents(ofRegularFile: "\(dataDirectory)/keyring")
        inputs.ownMonitorKey =
            own.flatMap { try? KeyRing(bytes: ByteBuffer(bytes: $0)) }?.keys[AuthEntityName(.mon)]?.key
        var rescue = try Rescue(inputs)
        let kind = rescue.kindOfNewKeys
        hasNewAdminKey = rescue.ensureAdministrator(Self.newKey(kind))
        rescue.ensureKeysOfKeptOutOSDs { Self.newKey(kind) }
        monitorKey = rescue.monitorKey ?? Self.newKey(kind)
        (self.sources, self.rescue) = (sources, rescue)
    }

    /// Whether OSDs may delete pools that nobody has removed. An old osdmap may not even know the OSDs that were not read.
    package var mayLosePools: Bool { rescue.mayLosePools || sources.isBlindToOSDs }

    /// Returns the new monitors, with the addresses that the operator has given.
    package static func parse(_ members: [String], dataDirectory: String) -> [(
        name: String, address: String?
    )] {
        guard !members.isEmpty else { return [(Deployment.member(ofDirectory: dataDirectory), nil)] }
        return members.flatMap { $0.hasPrefix("[") ? [$0] : splitAtCommas($0) }.map { word in
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            return (parts.first ?? "", parts.count > 1 ? parts[1] : nil)
        }
    }

    private static func newKey(_ kind: CryptoKey.Kind) -> CryptoKey {
        var random = SystemRandomNumberGenerator()
        return .generate(kind, now: UTime(seconds: UTime.now.seconds), using: &random)
    }

    /// Splits a list at its commas, except for those inside an address vector in brackets.
    private static func splitAtCommas(_ text: String) -> [String] {
        var (words, depth) = ([""], 0)
        for character in text {
            if character == "[" { depth += 1 }
            if character == "]" { depth -= 1 }
            if character == ",", depth == 0 {
                words.append("")
            } else {
                words[words.count - 1].append(character)
            }
        }
        return words.filter { !$0.isEmpty }
    }
}
