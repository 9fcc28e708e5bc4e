import ClusterArchive

/// An archive that several threads read, each for itself.
package struct ArchivePlace: Sendable {
    let path: String
    private let secret: ArchiveKeys.Secret?

    /// - Parameter secret: opens an encrypted one.
    package init(_ path: String, _ secret: ArchiveKeys.Secret?) { (self.path, self.secret) = (path, secret) }

    func open() throws -> Archive { try Archive(path: path, secret: secret) }
}
