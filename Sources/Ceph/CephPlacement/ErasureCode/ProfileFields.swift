import CephCommon
import CephEncoding

/// A profile while a plug-in reads it: missing fields get their default values, which are added to the profile.
struct ProfileFields {
    private(set) var profile: CephMap<String, String>
    /// The release whose plug-ins read the profile.
    let release: CephRelease
    /// Whether a profile can set the number of failure domains and the chunks in each, as it can since squid.
    private var countsDomains: Bool { release >= .squid }

    /// The default jerasure technique. Before 20.2 there is none, so every profile must name one.
    var standardTechnique: String { release >= .tentacle ? "reed_sol_van" : "" }

    init(_ profile: CephMap<String, String>, release: CephRelease) {
        self.profile = profile
        self.release = release
    }

    func contains(_ name: String) -> Bool { profile.contains(name) }
    subscript(name: String) -> String? {
        get { profile[name] }
        set { profile[name] = newValue }
    }

    mutating func string(_ name: String, default standard: String) -> String {
        if let value = profile[name], !value.isEmpty { return value }
        profile[name] = standard
        return standard
    }

    mutating func int(_ name: String, default standard: Int) throws(ErasureCodeError) -> Int {
        let text = string(name, default: String(standard))
        do {
            return Int(try CephNumberText.integer(text))
        } catch {
            throw ErasureCodeError(
                ErasureCodeError.invalid,
                "could not convert \(name)=\(text) to int because \(error), set to default \(standard)")
        }
    }

    mutating func bool(_ name: String, default standard: Bool) -> Bool {
        let text = string(name, default: standard ? "true" : "false")
        return text == "yes" || text == "true"
    }

    /// Reads the CRUSH placement fields that all codes have.
    mutating func readPlacement() throws(ErasureCodeError) {
        _ = string("crush-root", default: "default")
        _ = string("crush-failure-domain", default: "host")
        if countsDomains {
            _ = try int("crush-osds-per-failure-domain", default: 0)
            _ = try int("crush-num-failure-domains", default: 0)
        }
        // The device class is added to the profile even if it is empty.
        if profile["crush-device-class"] == nil { profile["crush-device-class"] = "" }
    }

    func error(_ text: String) -> ErasureCodeError { ErasureCodeError(ErasureCodeError.invalid, text) }

    /// Checks the chunk counts against the limits common to all codes.
    func check(dataChunks k: Int, codingChunks m: Int) throws(ErasureCodeError) {
        guard k >= 2 else { throw error("k=\(k) must be >= 2") }
        guard m >= 1 else { throw error("m=\(m) must be >= 1") }
        // A pool's size is a byte, so no pool can have more chunks. The limit also prevents overflow.
        guard k <= 1024, m <= 1024 else { throw error("k=\(k) m=\(m): there can be 1024 of each") }
        // OSDs of 20.2 keep shards in a set of fixed size.
        guard release < .tentacle || k + m <= Int8.max else {
            throw error("(k+m)=\(k + m) must be <= \(Int8.max)")
        }
    }

    /// Checks the optional `mapping` field. Ceph parses it twice before accepting a profile and so counts its
    /// positions twice, which makes it reject every mapping.
    func checkMapping(chunks: Int) throws(ErasureCodeError) {
        guard let mapping = profile["mapping"], !mapping.isEmpty else { return }
        let places = mapping.utf8.count
        throw error(
            "mapping \(mapping) maps \(places == chunks ? 2 * places : places) chunks instead of"
                + " the expected \(chunks) and will be ignored")
    }
}
