import ArgumentParser
import ClusterArchive
import StoreHistory

extension RetentionPolicy {
    /// The policy from the values of `--keep`, `--keep-hourly` and `--keep-daily`.
    init(keep: String, hourly: String, daily: String) throws {
        self.init()
        all = try Self.seconds("--keep", keep)
        self.hourly = try Self.seconds("--keep-hourly", hourly, step: (3600, "an hour"))
        self.daily = try Self.seconds("--keep-daily", daily, step: (86400, "a day"))
    }

    /// A misread value deletes data, so anything doubtful is refused.
    private static func seconds(_ name: String, _ text: String, step: (seconds: UInt32, text: String)? = nil)
        throws -> UInt32
    {
        if let count = text.wholeMatch(of: /\s*(\d+)\s*[mM]\s*/)?.1 {
            throw ValidationError("ambiguous \(name) '\(text)': write \(count)months or \(count)min")
        }
        guard let span = TypedSpan.seconds(text) else {
            throw ValidationError(
                "invalid \(name) '\(text)': expected a duration such as 12h, 7d, 4w or 6months")
        }
        if let step, (1..<step.seconds).contains(span) {
            throw ValidationError(
                "invalid \(name) '\(text)': less than \(step.text) keeps nothing; write 0s if you want that")
        }
        return span
    }

    /// A whole number of days, as the value of one of those options.
    static func days(_ seconds: UInt32) -> String { "\(seconds / 86400)d" }
}
