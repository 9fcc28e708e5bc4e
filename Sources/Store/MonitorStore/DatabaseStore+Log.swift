import CWriteAheadLog

extension DatabaseStore {
    /// Writes a batch, and returns the number of the write-ahead log that has received it. Neither engine reports that number.
    /// - Returns: nil if the engine has buffered the batch, or has had another thread write it.
    package func writeNotingLog(_ batch: borrowing WriteBatch, sync: Bool) throws -> UInt64? {
        _ = write_ahead_log_take_last_number()
        try write(batch, sync: sync)
        let number = write_ahead_log_take_last_number()
        return number == 0 ? nil : number
    }
}
