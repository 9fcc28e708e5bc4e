import ByteText
import CephEncoding

/// A self-contained HTML page for both a running monitor, which it polls every few seconds, and an offline store.
package enum StatusPage {
    /// - Parameter data: the JSON of a ``ClusterOverview``.
    package static func html(showing data: [UInt8]) -> [UInt8] {
        let mark = Array("\"DATA\"".utf8)
        let page = PackageResources.page_html
        guard let place = page.firstRange(of: mark) else { return page }
        return Array(page[..<place.lowerBound]) + Escape.script(json: data) + page[place.upperBound...]
    }
}
