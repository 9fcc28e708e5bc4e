import SystemPackage

/// The causes of failure on which a reaction depends.
extension StoreError {
    /// Whether the disk or a quota is full.
    package var isOutOfSpace: Bool { code == .noSpace || code == .diskQuotaExceeded }

    /// Whether a failed read means that data may be gone. A bad sector or a missing table does; a lack of memory,
    /// descriptors or permissions does not.
    package var meansLostData: Bool {
        if kind == .corruption { return true }
        return kind == .inputOutput && (code == .ioError || code == .noSuchFileOrDirectory)
    }

    /// Whether a block has a bad checksum, or the disk has failed to read it. A failed write is neither.
    package var isUnreadableBlock: Bool { kind == .corruption || (code == .ioError && isFailedRead) }

    /// Whether the data itself is wrong. An I/O error says nothing about the data, and may pass.
    package var provesCorruption: Bool { kind == .corruption && code != .ioError }

    /// An engine's report of a failed system call. The engines report `errno` only as text.
    package init(engineFailure message: String) {
        let known: [Errno] = [.noSpace, .diskQuotaExceeded, .ioError, .noSuchFileOrDirectory]
        let code = known.first { message.contains($0.description) }
        self.init(.inputOutput, message, code: code, isFailedRead: message.contains("While pread"))
    }
}
