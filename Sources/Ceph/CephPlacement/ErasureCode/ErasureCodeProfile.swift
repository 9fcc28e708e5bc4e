import CephEncoding

/// The parameters of an erasure code that a monitor needs: the number and size of the chunks. Only OSDs
/// compute chunks.
///
/// A profile is a map of strings; building its code fills in the missing fields, as Ceph's plug-ins do
/// (src/erasure-code).
public struct ErasureCode: Hashable, Sendable {
    public var dataChunks: Int
    public var codingChunks: Int
    /// The profile with the plug-in's defaults filled in.
    public var profile: CephMap<String, String>
    /// The rule's steps after `take`; empty for one chunk per failure domain.
    public var ruleSteps: [RuleStep] = []
    /// The number of failure domains, and the number of chunks in each; 0 if the profile leaves this to
    /// CRUSH.
    public private(set) var domains = Domains()
    private let padding: ChunkPadding
    /// The number of chunks that a stripe is divided into.
    private let stripeChunks: Int

    public struct Domains: Hashable, Sendable {
        public var count = 0
        public var chunks = 0
    }

    /// A CRUSH rule step in symbolic form: `choose` or `chooseleaf`, a bucket type and a count.
    public struct RuleStep: Hashable, Sendable {
        public var isLeaf: Bool
        public var type: String
        public var count: Int
    }

    init(
        dataChunks: Int, codingChunks: Int, profile: CephMap<String, String>, padding: ChunkPadding,
        ruleSteps: [RuleStep] = []
    ) {
        self.dataChunks = dataChunks
        self.codingChunks = codingChunks
        self.profile = profile
        self.padding = padding
        self.ruleSteps = ruleSteps
        stripeChunks = dataChunks
    }

    /// Creates a code that has the same chunk size as another code.
    init(
        dataChunks: Int, codingChunks: Int, profile: CephMap<String, String>, sizedAs other: ErasureCode,
        ruleSteps: [RuleStep]
    ) {
        self.dataChunks = dataChunks
        self.codingChunks = codingChunks
        self.profile = profile
        self.ruleSteps = ruleSteps
        (padding, stripeChunks) = (other.padding, other.stripeChunks)
    }

    public var chunks: Int { dataChunks + codingChunks }

    /// The size in bytes of one chunk of a stripe, including the code's padding.
    public func chunkSize(stripeWidth: Int) -> Int {
        padding.chunkSize(stripeWidth: stripeWidth, dataChunks: stripeChunks)
    }

    /// Whether OSDs of 20.2 can use their optimized layout for this code (`allow_ec_optimizations`).
    public var allowsOptimizations: Bool {
        switch profile["plugin"] {
        case "isa": true
        case "jerasure": profile["technique"] == "reed_sol_van"
        default: false
        }
    }

    /// The CRUSH root, failure domain and device class for a pool's rule.
    public var crushRoot: String { profile["crush-root"] ?? "default" }
    public var crushFailureDomain: String { profile["crush-failure-domain"] ?? "host" }
    public var crushDeviceClass: String { profile["crush-device-class"] ?? "" }
}

/// How chunks are padded.
struct ChunkPadding: Hashable, Sendable {
    /// The alignment in bytes.
    var alignment: Int
    /// Whether each chunk is padded separately, rather than the whole stripe.
    var isPerChunk: Bool

    func chunkSize(stripeWidth: Int, dataChunks: Int) -> Int {
        guard dataChunks > 0, alignment > 0, stripeWidth >= 0 else { return 0 }
        func up(_ number: Int) -> Int {
            let rest = number % alignment
            return rest == 0 ? number : number.addingReportingOverflow(alignment - rest).partialValue
        }
        return isPerChunk
            ? up(stripeWidth / dataChunks + (stripeWidth % dataChunks == 0 ? 0 : 1))
            : up(stripeWidth) / dataChunks
    }
}

/// The reason why a profile is invalid: a positive errno and the plug-in's message.
public struct ErasureCodeError: Error, Hashable, Sendable, CustomStringConvertible {
    public var errno: Int32
    public var description: String

    init(_ errno: Int32, _ description: String) {
        self.errno = errno
        self.description = description
    }

    static let invalid: Int32 = 22
}

extension ErasureCode {
    /// The plug-ins that a monitor loads when it starts (`osd_erasure_code_plugins`).
    public static let preloadedPlugins: Set<String> = ["jerasure", "lrc", "isa"]

    /// Builds the code that a profile describes.
    /// - Parameter directory: Ceph's plug-in directory, which is used only in error messages.
    public init(
        profile: CephMap<String, String>, directory: String = "/usr/lib/x86_64-linux-gnu/ceph/erasure-code",
        release: CephRelease
    ) throws(ErasureCodeError) {
        let plugin = profile["plugin"] ?? ""
        var fields = ProfileFields(profile, release: release)
        switch plugin {
        case "jerasure": self = try .jerasure(&fields)
        case "isa": self = try .isa(&fields)
        case "shec": self = try .shec(&fields)
        case "clay": self = try .clay(&fields)
        case "lrc":
            self = try .locallyRepairable(&fields, release: release) { layer throws(ErasureCodeError) in
                // Nested lrc layers would recurse forever.
                guard layer["plugin"] != "lrc" else {
                    throw ErasureCodeError(ErasureCodeError.invalid, "a layer of lrc can't be lrc itself")
                }
                return try ErasureCode(profile: layer, directory: directory, release: release)
            }
        default:
            let file = "\(directory)/libec_\(plugin).so"
            throw ErasureCodeError(
                5,
                "load dlopen(\(file)): \(file): cannot open shared object file: No such file or directory")
        }
        // lrc has its own placement rules for its local groups.
        guard release >= .squid, plugin != "lrc" else { return }
        domains.count = try fields.int("crush-num-failure-domains", default: 0)
        domains.chunks = try fields.int("crush-osds-per-failure-domain", default: 0)
    }
}
