/// An option with a value for each channel of the cluster log (`default=false cluster=true`), or one value for all.
package struct ChannelValues: Equatable, Sendable {
    /// The values by channel; `default` stands for all other channels.
    package private(set) var all: [String: String] = [:]
    /// The default, if no channel has a value of its own. It saves two lookups for each log line.
    private let commonValue: String?

    package init(_ text: String) {
        for part in text.split(whereSeparator: { " ,;\t".contains($0) }) {
            let pair = part.split(separator: "=", maxSplits: 1).map(String.init)
            if pair.count == 2 { all[pair[0]] = pair[1] } else { all["default"] = String(part) }
        }
        commonValue = all.count == 1 ? all["default"] : nil
    }

    package subscript(channel: String) -> String? { commonValue ?? all[channel] ?? all["default"] }

    package func isOn(_ channel: String) -> Bool { self[channel] == "true" }
}
