import CephCluster
import CephEncoding

extension MonitorOptions {
    private static let standard = MonitorOptions(monitor: .init(name: AuthEntityName(.mon, "")))

    /// Creates a monitor's options from the defaults and `values`.
    /// - Parameter values: option values by name, written as in a configuration file.
    package init(_ values: [String: String] = [:]) {
        self = Self.standard
        for (name, text) in values {
            do throws(SetError) {
                try set(name, to: text, at: .file)
            } catch {
                preconditionFailure("\(name) = \(text): \(error)")
            }
        }
    }

    /// The value of a time option as a duration, including fractions of a second.
    package func duration(_ name: FloatOption) -> Duration { Duration(seconds: float(name)) }
}
