/// A limit on peak memory, as a linear function of the input size.
struct Bound: CustomStringConvertible {
    let perByte: Int
    let constant: Int

    /// The limit for decoding. The constant allows for the coding path of an error.
    static let reading = Bound(perByte: 64, constant: 64 << 10)
    /// The limit for decoding a PGMap, which has an array indexed by OSD id, up to 2^20. Growing the array
    /// temporarily needs two copies.
    static let readingReports = Bound(perByte: 64, constant: 24 << 20)
    /// The limit for parsing text. A one-letter word takes 24 bytes, in an array that may temporarily double
    /// in size.
    static let readingText = Bound(perByte: 128, constant: 64 << 10)
    /// The limit for encoding and dumping a value. Dumps contain the name of every field.
    static let using = Bound(perByte: 64, constant: 1 << 20)
    /// The limit for dumping a CRUSH map, which lists every device id up to ``CrushMap/deviceLimit``.
    static let usingDevices = Bound(perByte: 64, constant: 128 << 20)

    var description: String { "\(perByte) bytes of memory per input byte plus \(constant >> 10) KiB" }
    func holds(_ bytes: Int, of input: Int) -> Bool { bytes <= perByte * input + constant }
}

/// The outcomes, peak memory and slowest input of a fuzzing run.
struct FuzzStatistics: CustomStringConvertible {
    var inputs = 0
    var values = 0
    var refused = 0
    var failed = 0
    private var slowest = (time: Duration.zero, name: "")
    private var largestRatio = 0
    private var mostRead = 0
    private var mostUsed = 0

    mutating func noteTime(_ time: Duration, _ name: String) {
        if time > slowest.time { slowest = (time, name) }
    }

    mutating func noteReading(_ peak: Int, of input: Int, within bound: Bound, _ name: String) {
        mostRead = max(mostRead, peak)
        // Skip cases in which fixed costs dominate the ratio.
        if input > 512, bound.constant != Bound.readingReports.constant {
            largestRatio = max(largestRatio, peak / input)
        }
        check(peak, of: input, within: bound, name)
    }

    mutating func noteUsing(_ peak: Int, of input: Int, within bound: Bound, _ name: String) {
        mostUsed = max(mostUsed, peak)
        check(peak, of: input, within: bound, name)
    }

    private mutating func check(_ peak: Int, of input: Int, within bound: Bound, _ name: String) {
        guard !bound.holds(peak, of: input) else { return }
        print("\(name): \(peak) bytes allocated for an input of \(input) bytes")
        failed += 1
    }

    mutating func add(_ other: FuzzStatistics) {
        inputs += other.inputs
        values += other.values
        refused += other.refused
        failed += other.failed
        noteTime(other.slowest.time, other.slowest.name)
        largestRatio = max(largestRatio, other.largestRatio)
        mostRead = max(mostRead, other.mostRead)
        mostUsed = max(mostUsed, other.mostUsed)
    }

    var description: String {
        let milliseconds = Int(slowest.time / .milliseconds(1))
        return
            "\(inputs) inputs, \(values) decoded, \(refused) rejected; peak memory: \(mostRead >> 10) KiB to decode "
            + "(at most \(largestRatio) bytes per input byte), \(mostUsed >> 10) KiB to encode and dump; "
            + "slowest input: \(milliseconds) ms (\(slowest.name))"
    }
}
