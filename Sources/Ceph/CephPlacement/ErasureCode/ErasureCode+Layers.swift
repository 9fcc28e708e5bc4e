import CephEncoding

// Locally repairable codes with explicit layers, such as `mapping=__DD__DD layers=[["_cDD_cDD",""],…]`
// (src/erasure-code/lrc/ErasureCodeLrc.cc).

extension ErasureCode {
    /// - Parameter make: builds the code of one layer.
    static func layered(
        _ fields: inout ProfileFields, release: CephRelease,
        _ make: (CephMap<String, String>) throws(ErasureCodeError) -> ErasureCode
    ) throws(ErasureCodeError) -> ErasureCode {
        let text = fields["layers"] ?? ""
        let steps = try ruleSteps(fields["crush-steps"])
        var codes: [(places: String, code: ErasureCode)] = []
        for (position, layer) in try list(text, "layers").enumerated() {
            guard case .list(let parts) = layer else {
                throw lrcError(
                    1,
                    "each element of the array \(text) must be a JSON array but not the one at position \(position)"
                )
            }
            guard case .text(let places)? = parts.first else {
                throw lrcError(
                    4, "the first element of the entry at position \(position) in \(text) is no string")
            }
            codes.append((places, try make(try layerProfile(places, parts.dropFirst().first, release, text))))
        }
        guard let mapping = fields["mapping"] else {
            throw lrcError(8, "the 'mapping' profile is missing from \(fields.profile.inBraces)")
        }
        let chunks = mapping.utf8.count
        guard let first = codes.first else {
            throw lrcError(13, "layers parameter has 0 which is less than the minimum of one. \(text)")
        }
        for (position, layer) in codes.enumerated() where layer.places.utf8.count != chunks {
            throw lrcError(
                9,
                "the first element of the array at position \(position) (starting from zero)  is the string"
                    + " '\(layer.places) found in the layers parameter \(text). It is expected to be \(chunks)"
                    + " characters long but is \(layer.places.utf8.count) characters long instead ")
        }
        let data = mapping.utf8.count { $0 == UInt8(ascii: "D") }
        guard data > 0 else { throw fields.error("mapping=\(mapping) has no D, so no place for data") }
        try fields.readPlacement()
        return ErasureCode(
            dataChunks: data, codingChunks: chunks - data, profile: fields.profile, sizedAs: first.code,
            ruleSteps: steps)
    }

    /// The profile of one layer's code: `D` marks a data chunk, and `c` a coding chunk.
    private static func layerProfile(
        _ places: String, _ options: LayerText?, _ release: CephRelease, _ text: String
    ) throws(ErasureCodeError) -> CephMap<String, String> {
        var profile: CephMap<String, String> = [:]
        switch options {
        case .object(let members)?: profile = members
        case .text(let words)?:
            for word in words.split(whereSeparator: { " ,;\t\n".contains($0) }) {
                let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                profile[String(parts[0])] = parts.count > 1 ? String(parts[1]) : ""
            }
        case nil: break
        default: throw lrcError(12, "the second element of an entry in \(text) is neither string nor object")
        }
        func count(_ place: Unicode.Scalar) -> Int { places.utf8.count { $0 == UInt8(ascii: place) } }
        return completedLayer(profile, dataChunks: count("D"), codingChunks: count("c"), release)
    }

    /// A layer's profile, with defaults for the fields that it lacks.
    static func completedLayer(
        _ given: CephMap<String, String>, dataChunks: Int, codingChunks: Int, _ release: CephRelease
    ) -> CephMap<String, String> {
        var profile = given
        let standards = [
            ("k", String(dataChunks)), ("m", String(codingChunks)),
            ("plugin", release >= .tentacle ? "isa" : "jerasure"), ("technique", "reed_sol_van"),
        ]
        for (name, value) in standards where profile[name] == nil { profile[name] = value }
        return profile
    }

    /// Parses rule steps such as `[["choose","rack",2],["chooseleaf","host",5]]`.
    private static func ruleSteps(_ text: String?) throws(ErasureCodeError) -> [RuleStep] {
        guard let text else { return [RuleStep(isLeaf: true, type: "host", count: 0)] }
        var steps: [RuleStep] = []
        for step in try list(text, "crush-steps") {
            guard case .list(let parts) = step, parts.count == 3, case .text(let operation) = parts[0],
                case .text(let type) = parts[1], case .number(let count) = parts[2]
            else { throw lrcError(14, "a step in \(text) is not as [\"chooseleaf\",\"host\",0]") }
            steps.append(RuleStep(isLeaf: operation == "chooseleaf", type: type, count: count))
        }
        return steps
    }

    private static func list(_ text: String, _ name: String) throws(ErasureCodeError) -> [LayerText] {
        do throws(LayerText.Failure) {
            if case .list(let items) = try LayerText(parsing: text) { return items }
        } catch {
            throw lrcError(
                7, "failed to parse \(name)='\(text)' at line 1, column \(error.column) : \(error.reason)")
        }
        throw lrcError(1, "\(name)='\(text)' must be a JSON array")
    }

    /// The plug-in's own errors are numbered from 4096 on.
    private static func lrcError(_ number: Int32, _ words: String) -> ErasureCodeError {
        ErasureCodeError(4095 + number, words)
    }
}
