import CephCommon
import CephEncoding

// Parameters and validation of the isa, shec and lrc plug-ins (src/erasure-code).

extension ErasureCode {
    static func isa(_ fields: inout ProfileFields) throws(ErasureCodeError) -> ErasureCode {
        let technique = fields["technique"] ?? "reed_sol_van"
        guard technique == "reed_sol_van" || technique == "cauchy" else {
            throw ErasureCodeError(
                2,
                "technique=\(technique) is not a valid coding technique. "
                    + " Choose one of the following: reed_sol_van,cauchy")
        }
        fields["technique"] = technique
        let k = try fields.int("k", default: 7)
        let m = try fields.int("m", default: 3)
        try fields.checkMapping(chunks: k.addingReportingOverflow(m).partialValue)
        try fields.check(dataChunks: k, codingChunks: m)
        guard fields.release < .tentacle || m <= 32 else {
            throw fields.error("isa: m=\(m) should be less/equal than 32 : revert to m=32")
        }
        if technique == "reed_sol_van" { try checkVandermonde(k: k, m: m, &fields) }
        try fields.readPlacement()
        return ErasureCode(
            dataChunks: k, codingChunks: m, profile: fields.profile,
            padding: ChunkPadding(alignment: 32, isPerChunk: true))
    }

    /// A larger Vandermonde matrix might not recover every loss of `m` chunks. Since 21, the plug-in then takes a Cauchy matrix.
    private static func checkVandermonde(k: Int, m: Int, _ fields: inout ProfileFields)
        throws(ErasureCodeError)
    {
        let switches = fields.release >= .umbrella
        guard k <= 32 else {
            throw fields.error(
                "Vandermonde: \(switches ? "k=\(k)" : "m=\(m)") should be less/equal than 32 : revert to k=32"
            )
        }
        guard m > 4 || m == 4 && k > 21 else { return }
        guard switches else {
            throw fields.error(
                m > 4
                    ? "Vandermonde: m=\(m) should be less than 5 to guarantee an MDS codec: revert to m=4"
                    : "Vandermonde: k=\(k) should be less than 22 to guarantee an MDS codec with m=4: revert to k=21"
            )
        }
        fields["technique"] = "cauchy"
    }

    /// Shingled erasure code: `c` is the number of failures that it tolerates. Its errors give no details.
    static func shec(_ fields: inout ProfileFields) throws(ErasureCodeError) -> ErasureCode {
        let technique = fields["technique"] ?? "multiple"
        guard technique == "single" || technique == "multiple" else {
            throw ErasureCodeError(
                2,
                "technique=\(technique) is not a valid coding technique."
                    + " Choose one of the following: single, multiple ")
        }
        fields["technique"] = technique
        var (k, m, c) = (4, 3, 2)
        let given = ["k", "m", "c"].filter(fields.contains)
        if given.count == 3 {
            k = number(fields["k"])
            m = number(fields["m"])
            c = number(fields["c"])
            guard k > 0, m > 0, c > 0, m >= c, k <= 12, k + m <= 20, k >= m else {
                throw fields.error("")
            }
        } else if !given.isEmpty {
            throw fields.error("")
        }
        // Any other number counts as 8.
        let w = [8, 16, 32].first { $0 == number(fields["w"]) } ?? 8
        try fields.readPlacement()
        return ErasureCode(
            dataChunks: k, codingChunks: m, profile: fields.profile,
            padding: ChunkPadding(alignment: k * w * 4, isPerChunk: false))
    }

    private static func number(_ text: String?) -> Int {
        text.flatMap { try? CephNumberText.integer($0) }.map { Int($0) } ?? 0
    }

    /// Validates a locally repairable code, which has either one extra chunk for every `l` chunks, or
    /// explicit layers.
    static func locallyRepairable(
        _ fields: inout ProfileFields, release: CephRelease,
        _ makeLayer: (CephMap<String, String>) throws(ErasureCodeError) -> ErasureCode
    ) throws(ErasureCodeError) -> ErasureCode {
        let isByNumbers = ["k", "m", "l"].contains { fields.contains($0) && fields[$0] != "-1" }
        let k = try fields.int("k", default: -1)
        let m = try fields.int("m", default: -1)
        let l = try fields.int("l", default: -1)
        func words(_ profile: ProfileFields) -> String { profile.profile.inBraces }
        guard isByNumbers else {
            if fields["layers"] != nil {
                return try layered(&fields, release: release, makeLayer)
            }
            try fields.readPlacement()
            var shown = fields
            shown["crush-failure-domain"] = nil
            throw ErasureCodeError(lrcMissing, "could not find 'layers' in \(words(shown))")
        }
        guard k != -1, m != -1, l != -1 else {
            throw ErasureCodeError(
                lrcAllOrNothing, "All of k, m, l must be set or none of them in \(words(fields))")
        }
        for name in ["mapping", "layers", "crush-steps"] where fields.contains(name) {
            throw ErasureCodeError(
                lrcGenerated,
                "The \(name) parameter cannot be set when k, m, l are set in \(words(fields))")
        }
        let sum = k.addingReportingOverflow(m).partialValue
        guard l > 0, sum % l == 0 else {
            throw ErasureCodeError(lrcModulo, "k + m must be a multiple of l in \(words(fields))")
        }
        let groups = sum / l
        guard groups > 0, k % groups == 0 else {
            throw ErasureCodeError(lrcModuloK, "k must be a multiple of (k + m) / l in \(words(fields))")
        }
        guard m % groups == 0 else {
            throw ErasureCodeError(lrcModuloM, "m must be a multiple of (k + m) / l in \(words(fields))")
        }
        try fields.check(dataChunks: k, codingChunks: m)
        // One layer covers all data, and one layer covers each local group. OSDs load a plug-in for each.
        let global = try makeLayer(completedLayer([:], dataChunks: k, codingChunks: m, release))
        _ = try makeLayer(completedLayer([:], dataChunks: l, codingChunks: 1, release))
        if release >= .tentacle { try fields.check(dataChunks: k, codingChunks: m + groups) }
        try fields.readPlacement()
        let domain = fields["crush-failure-domain"] ?? "host"
        var steps = [RuleStep(isLeaf: true, type: domain, count: 0)]
        if let locality = fields["crush-locality"], !locality.isEmpty {
            steps = [
                RuleStep(isLeaf: false, type: locality, count: groups),
                RuleStep(isLeaf: true, type: domain, count: l + 1),
            ]
        }
        return ErasureCode(
            dataChunks: k, codingChunks: m + groups, profile: fields.profile, sizedAs: global,
            ruleSteps: steps)
    }

    /// The plug-in's own error numbers, which follow `MAX_ERRNO` (src/erasure-code/lrc/ErasureCodeLrc.h).
    private static let (lrcMissing, lrcAllOrNothing, lrcGenerated): (Int32, Int32, Int32) = (4101, 4112, 4113)
    private static let (lrcModulo, lrcModuloK, lrcModuloM): (Int32, Int32, Int32) = (4114, 4115, 4116)
}

extension CephMap where Key == String, Value == String {
    /// The map as Ceph's messages print it: `{k=2,m=1}`.
    public var inBraces: String {
        "{" + map { "\($0.key)=\($0.value)" }.joined(separator: ",") + "}"
    }
}
