import SystemSupport

/// Reads a file that the command line names. It may be a pipe, such as `<(ceph mon getmap)`.
func readInputFile(_ path: String) throws -> [UInt8] {
    do throws(SystemError) {
        return try FileSystem.contents(of: path)
    } catch {
        throw ToolError.file(path, error.code.rawValue)
    }
}
