import StoreModel

extension ConsensusEnvironment {
    /// Lends `cursor` to another thread, so that a long read does not delay the monitor's other work.
    ///
    /// A cursor reads the store as it was when the cursor was made. The caller must not use it until `completion` runs.
    package func read<Value: Sendable>(
        from cursor: any StoreCursor, _ work: @escaping @Sendable (any StoreCursor) throws -> Value,
        completion: @escaping (Result<Value, any Error>) -> Void
    ) {
        // Unsafe: only one thread at a time uses the cursor.
        nonisolated(unsafe) let cursor = cursor
        compute({ Result { try work(cursor) } }, completion: completion)
    }
}
