import NIOCore
import NIOHTTP1

/// An HTTP response.
package struct WebResponse: Sendable {
    /// The Content-Security-Policy: only inline styles and scripts, and requests only to the page's own
    /// origin.
    private static let securityPolicy =
        "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; connect-src 'self'"

    package var status = HTTPResponseStatus.ok
    var type = "text/plain; version=0.0.4"
    package var body: ByteBuffer

    package static let localHostOnly = WebResponse(
        "this page is served to the local host only, at a loopback address; pass --status-page to serve it to other hosts\n",
        status: .notFound)

    package init(_ text: String, status: HTTPResponseStatus = .ok) {
        self.status = status
        body = ByteBuffer(string: text)
    }

    package init(html bytes: [UInt8]) {
        type = "text/html; charset=utf-8"
        body = ByteBuffer(bytes: bytes)
    }

    package init(json bytes: [UInt8]) {
        type = "application/json"
        body = ByteBuffer(bytes: bytes)
    }

    var headers: HTTPHeaders {
        [
            "content-type": type, "content-length": "\(body.readableBytes)", "connection": "close",
            "cache-control": "no-store", "content-security-policy": Self.securityPolicy,
        ]
    }
}
