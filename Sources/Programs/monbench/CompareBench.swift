import ArgumentParser
import NIOPosix

/// `monbench compare`: compares two saved results or clusters.
struct CompareBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare",
        abstract: "Compares two saved results, or benchmarks two clusters in turn.",
        discussion: """
            Prints the ratios (first over second). Each run has five rounds. A difference that is within the \
            spread between the best and the worst round may be noise.

              monbench compare before.json after.json
              monbench compare first/ceph.conf second/ceph.conf --clients 1,32
            """
    )

    private struct Output: Encodable {
        let first: BenchDocument
        let second: BenchDocument
        let differences: [Comparison.Difference]
    }

    @Argument(
        help: "The JSON output of disk, store or cluster in a file NAME.json, or a cluster's ceph.conf.")
    var first: String
    @Argument(help: "The same for the second side.")
    var second: String
    @OptionGroup var options: ClusterOptions

    func validate() throws {
        let unused = options.changedLoadOptions + (options.atLeader ? ["--at-leader"] : [])
        guard Self.isSaved(first), Self.isSaved(second), let option = unused.first else { return }
        throw ValidationError("\(option) cannot be used with two saved results")
    }

    func run() async throws {
        // A file that cannot be read must not waste the run of a cluster.
        let saved = try [first, second].map { Self.isSaved($0) ? try BenchDocument(file: $0) : nil }
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        var documents: [BenchDocument] = []
        for (path, document) in zip([first, second], saved) {
            if let document {
                documents.append(document)
            } else {
                documents.append(try await options.measure(path, group).document)
            }
        }
        let comparison = Comparison(documents)
        guard comparison.hasCommonRuns else {
            throw BenchError("cannot compare \(first) with \(second): they have no run with the same load")
        }
        let output = Output(first: documents[0], second: documents[1], differences: comparison.differences)
        print(options.format == .json ? try jsonText(output) : comparison.text)
    }

    private static func isSaved(_ path: String) -> Bool { path.lowercased().hasSuffix(".json") }
}
