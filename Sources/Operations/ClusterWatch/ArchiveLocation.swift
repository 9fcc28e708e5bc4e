import ClusterArchive

/// The path and key of an archive, with which each thread opens its own reader.
package struct ArchiveLocation: Sendable {
    let path: String
    private let secret: ArchiveKeys.Secret?

    /// - Parameter secret: the key of an encrypted archive.
    package init(_ path: String, _ secret: ArchiveKeys.Secret?) { (self.path, self.secret) = (path, secret) }

    func open() throws -> Archive { try Archive(path: path, secret: secret) }
}
