/// A file operation that a `DurableDirectory` is about to perform. These are the steps that can fail while a new
/// database is written.
package enum FileOperation: Sendable {
    /// Makes an empty file.
    case create(String)
    /// Fills the file.
    case write(String, [UInt8])
    /// Makes the file's contents durable.
    case sync(String)
    case rename(String, to: String)
    /// Makes the directory's entries durable.
    case syncNames
    case remove(String)
}
