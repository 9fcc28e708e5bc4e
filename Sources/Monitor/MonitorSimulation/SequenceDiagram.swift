import ByteText
import CephEncoding
import CephMessages
import Consensus

/// Renders a trace as text, or as a diagram with a lane for each monitor and an arrow for each message.
extension Simulation {
    /// Returns the trace within a range of virtual seconds, one line per event.
    package func traceLines(in range: ClosedRange<Double>) -> [String] {
        events(in: range).compactMap { $0.text(names) }
    }

    private func events(in range: ClosedRange<Double>) -> [TraceEvent] {
        trace.filter { range.contains(Double($0.time) / 1e9) }
    }

    /// Returns the diagram as a standalone SVG image.
    package func sequenceDiagram(in range: ClosedRange<Double>) -> String { diagram(in: range).svg }

    /// Returns an HTML page with the diagram, which can be searched and filtered by time.
    package func tracePage(in range: ClosedRange<Double>, title: String) -> String {
        diagram(in: range).page(title: title)
    }

    private func diagram(in range: ClosedRange<Double>) -> SequenceDiagram {
        var diagram = SequenceDiagram(names: names)
        for event in events(in: range) { diagram.add(event) }
        return diagram
    }
}

/// Draws one row for each event.
struct SequenceDiagram {
    private struct Row {
        let time: String
        /// The tooltip with the full text, which the diagram may shorten.
        let hint: String
        let content: String
    }

    let names: [String]
    private var rows: [Row] = []
    private let left = 110
    private let lane = 230
    private let step = 22
    private let heading = 40

    init(names: [String]) { self.names = names }

    private var width: Int { left + names.count * lane }
    private func x(_ host: Int) -> Int { left + 90 + host * lane }

    mutating func add(_ event: TraceEvent) {
        let time = "\(Double(event.time / 1000) / 1e6)"
        switch event.what {
        case .arrived(let from, let to, let message): arrow(time, from, to, Self.label(message), "#246")
        case .lost(let from, let to, let message): arrow(time, from, to, Self.label(message) + " ✕", "#c33")
        case .state(let host, let state): box(time, host, state.label, "#eef4e8", hint: "\(state)")
        case .started(let host): box(time, host, "starts", "#dff0ff")
        case .crashed(let host): box(time, host, "loses power", "#ffd9d9")
        case .failure(let host, let reason): box(time, host, "aborts: \(reason)", "#ffd9d9")
        case .asked(let client, let host, let text): box(time, host, "client.\(client): \(text)", "#fff6d5")
        case .answered(let host, let client, let text):
            box(time, host, "to client.\(client): \(text)", "#fff6d5")
        case .fault(let text), .verdict(let text): note(time, text)
        case .sent, .line, .clusterLog: break
        }
    }

    /// A short label for a message.
    static func label(_ message: any CephMessage) -> String {
        switch message {
        case let message as MMonElection: "\(message.op) e\(message.epoch)"
        case let message as MMonProbe: message.op == .probe ? "probe" : "probe \(message.op)"
        case let message as MMonSync: "sync \(message.op)"
        case let message as MTimeCheck2: message.peerMessageName ?? "time check \(message.op)"
        case let message as MMonPaxos: paxosLabel(message)
        case is MForward: "forward"
        case is MRoute: "route"
        case is MMonScrub: "scrub"
        default: "\(type(of: message))"
        }
    }

    private static func paxosLabel(_ message: MMonPaxos) -> String {
        switch message.op {
        case .collect: "collect pn \(message.pn)"
        case .last: "last v\(message.lastCommitted) pn \(message.pn)"
        case .begin: "begin v\(message.lastCommitted + 1)"
        case .accept: "accept v\(message.lastCommitted + 1)"
        case .commit: "commit v\(message.lastCommitted)"
        case .lease: "lease v\(message.lastCommitted)"
        case .leaseAck: "lease ack"
        }
    }

    // MARK: Rows

    private mutating func row(_ time: String, _ content: String, hint: String = "") {
        let stamp = "<text x=\"8\" y=\"15\" class=\"t\">\(time)</text>"
        rows.append(Row(time: time, hint: Escape.html(hint), content: stamp + content))
    }

    private mutating func arrow(_ time: String, _ from: Int, _ to: Int, _ label: String, _ color: String) {
        let start = x(from)
        let end = x(to)
        let tip = end > start ? -7 : 7
        row(
            time,
            """
            <line x1="\(start)" y1="15" x2="\(end)" y2="15" stroke="\(color)"/>\
            <path d="M\(end) 15 l\(tip) -4 v8 z" fill="\(color)"/>\
            <text x="\((start + end) / 2)" y="11" class="m" fill="\(color)">\(Escape.html(label))</text>
            """, hint: "mon.\(names[from]) → mon.\(names[to])")
    }

    private mutating func box(
        _ time: String, _ host: Int, _ text: String, _ color: String, hint: String = ""
    ) {
        let shown = text.count > 34 ? String(text.prefix(33)) + "…" : text
        row(
            time,
            """
            <rect x="\(x(host) - 105)" y="2" width="210" height="18" rx="5" fill="\(color)" \
            stroke="#999"/><text x="\(x(host))" y="15" class="m">\(Escape.html(shown))</text>
            """, hint: "mon.\(names[host]): \(hint.isEmpty ? text : hint)")
    }

    private mutating func note(_ time: String, _ text: String) {
        row(time, "<text x=\"\(left)\" y=\"15\" class=\"n\">\(Escape.html(text))</text>")
    }

    // MARK: Pictures

    private static let style = """
        <style>.t{fill:#777}.m{text-anchor:middle}.n{fill:#a40;font-weight:bold}\
        .h{text-anchor:middle;font-size:14px;font-weight:bold}</style>
        """

    private func picture(height: Int, attributes: String = "", _ content: String) -> String {
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="\(width)" height="\(height)" \
        font-family="sans-serif" font-size="11"\(attributes)>\(content)</svg>
        """
    }

    private var headings: String {
        names.enumerated().map { "<text x=\"\(x($0))\" y=\"28\" class=\"h\">mon.\($1)</text>" }.joined()
    }

    private func lanes(height: Int) -> String {
        names.indices.map { "<path d=\"M\(x($0)) 0v\(height)\" stroke=\"#bbb\"/>" }.joined()
    }

    var svg: String {
        let height = rows.count * step
        let drawn = rows.enumerated().map { index, row in
            "<g transform=\"translate(0 \(index * step))\"><title>\(row.hint)</title>\(row.content)</g>"
        }
        return picture(
            height: heading + height + 10,
            """
            \(Self.style)<rect width="100%" height="100%" fill="white"/>\(headings)
            <g transform="translate(0 \(heading))">\(lanes(height: height))
            \(drawn.joined(separator: "\n"))
            </g>
            """)
    }

    /// Renders the HTML page. Each row is a separate SVG image, so that the page can hide rows.
    func page(title: String) -> String {
        let lanes = lanes(height: step)
        let drawn = rows.map { row in
            picture(
                height: step, attributes: " class=\"row\" data-time=\"\(row.time)\"",
                "<title>\(row.hint)</title>\(lanes)\(row.content)")
        }
        var page = String(decoding: PackageResources.trace_html, as: UTF8.self)
        for (mark, text) in [
            ("TITLE", Escape.html(title)), ("LANES", Self.style + picture(height: heading, headings)),
            ("ROWS", drawn.joined(separator: "\n")),
        ] {
            page = page.split(separator: mark, omittingEmptySubsequences: false).joined(separator: text)
        }
        return page
    }
}
