import CephEncoding

// Parameters and validation of the clay plug-in (src/erasure-code/clay).

extension ErasureCode {
    /// The techniques that clay can use with each inner plug-in. The first is the default.
    private static let clayTechniques = [
        "jerasure": ["reed_sol_van", "reed_sol_r6_op", "cauchy_orig", "cauchy_good", "liber8tion"],
        "isa": ["reed_sol_van", "cauchy"],
        "shec": ["single", "multiple"],
    ]

    /// Validates a clay (coupled-layer) profile, in which a chunk is repaired from parts of `d` other chunks.
    static func clay(_ fields: inout ProfileFields) throws(ErasureCodeError) -> ErasureCode {
        let k = try fields.int("k", default: 4)
        let m = try fields.int("m", default: 2)
        try fields.check(dataChunks: k, codingChunks: m)
        let d = try fields.int("d", default: k + m - 1)
        var inner = try clayInnerProfile(fields)
        let (least, most) = (fields.release >= .tentacle ? k + 1 : k, k + m - 1)
        guard least <= d, d <= most else {
            let space = fields.release >= .tentacle ? "" : " "
            throw fields.error("value of d \(d) must be within [\(space)\(least),\(most)]")
        }
        let q = d - k + 1
        let padded = k + m + (q - (k + m) % q) % q
        guard padded <= 254 else { throw fields.error("") }
        var parts = 1
        for _ in 0..<(padded / q) {
            let (product, overflow) = parts.multipliedReportingOverflow(by: q)
            guard !overflow, product <= 1 << 30 else {
                throw fields.error("k=\(k) m=\(m) d=\(d): a chunk would have too many parts")
            }
            parts = product
        }
        try fields.readPlacement()
        // OSDs load the inner plug-in twice: for the padded stripe, and for coupling pairs of chunks.
        (inner["k"], inner["m"]) = (String(padded - m), String(m))
        _ = try ErasureCode(profile: inner, release: fields.release)
        (inner["k"], inner["m"]) = ("2", "2")
        let unit = try ErasureCode(profile: inner, release: fields.release).chunkSize(stripeWidth: 1)
        return ErasureCode(
            dataChunks: k, codingChunks: m, profile: fields.profile,
            padding: ChunkPadding(alignment: parts * k * unit, isPerChunk: false))
    }

    /// The profile of the inner code, without `k` and `m`.
    private static func clayInnerProfile(
        _ fields: ProfileFields
    ) throws(ErasureCodeError) -> CephMap<String, String> {
        func given(_ name: String) -> String? { fields[name].flatMap { $0.isEmpty ? nil : $0 } }
        let plugin = given("scalar_mds") ?? "jerasure"
        guard let techniques = clayTechniques[plugin], let standard = techniques.first else {
            throw fields.error("scalar_mds is not currently supported, use one of 'jerasure', 'isa', 'shec'")
        }
        let technique = given("technique") ?? standard
        guard techniques.contains(technique) else {
            throw fields.error(
                "clay with scalar_mds=\(plugin) has no technique \(technique); use one of "
                    + techniques.joined(separator: ", "))
        }
        var profile: CephMap<String, String> = ["plugin": plugin, "technique": technique, "w": "8"]
        if plugin == "shec" { profile["c"] = "2" }
        return profile
    }
}
