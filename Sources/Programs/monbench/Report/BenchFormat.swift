import ArgumentParser

enum BenchFormat: String, ExpressibleByArgument, CaseIterable {
    case plain, json

    /// Formats one report in full, or several side by side. In JSON, several reports make an array.
    func text(of reports: [BenchReport]) throws -> String {
        let documents = reports.map(\.document)
        switch self {
        case .plain: return reports.count == 1 ? reports[0].text : Comparison(documents).text
        case .json: return try reports.count == 1 ? jsonText(documents[0]) : jsonText(documents)
        }
    }
}
