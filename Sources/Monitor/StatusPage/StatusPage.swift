/// A self-contained HTML page for both a running monitor, which it polls every few seconds, and an offline store.
package enum StatusPage {
    /// - Parameter data: the JSON of a ``ClusterOverview``.
    package static func html(showing data: [UInt8]) -> [UInt8] {
        let mark = Array("\"DATA\"".utf8)
        let page = PackageResources.page_html
        guard let place = page.firstRange(of: mark) else { return page }
        var result = [UInt8](page[..<place.lowerBound])
        result.reserveCapacity(page.count + data.count)
        for byte in data {
            // Escape `<`, so that a name in the data cannot close the enclosing `<script>` element.
            if byte == UInt8(ascii: "<") {
                result += Array("\\u003c".utf8)
            } else {
                result.append(byte)
            }
        }
        return result + page[place.upperBound...]
    }
}
