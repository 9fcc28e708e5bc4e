import ArgumentParser
import ClusterArchive
import StoreAnalysis

extension RetentionPolicy {
    /// The policy from the values of `--keep`, `--keep-hourly` and `--keep-daily`.
    init(keep: String, hourly: String, daily: String) throws {
        func seconds(_ name: String, _ text: String) throws -> UInt32 {
            guard let span = TypedSpan.seconds(text) else {
                throw ValidationError("invalid \(name) '\(text)': expected a duration such as 12h, 7d or 4w")
            }
            return span
        }
        self.init()
        all = try seconds("--keep", keep)
        self.hourly = try seconds("--keep-hourly", hourly)
        self.daily = try seconds("--keep-daily", daily)
    }

    /// A whole number of days, as the value of one of those options.
    static func days(_ seconds: UInt32) -> String { "\(seconds / 86400)d" }
}
