/// What a program was built from.
package enum BuildIdentity {
    /// The version of this project's programs and packages; see `docs/compatibility.md`.
    package static let version = "0.12.0"

    /// The version and the output of `tools/lib/commit`, such as `0.10.0 (commit 23a7255b90c1-modified)`.
    ///
    /// It is never inlined, so that a release build recompiles only this module after a commit.
    @inline(never) package static var description: String { "\(version) (commit \(sourceCommit))" }
}
