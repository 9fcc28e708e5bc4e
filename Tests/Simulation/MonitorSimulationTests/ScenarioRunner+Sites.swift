@testable import MonitorSimulation

// Script commands for stretch clusters.
extension ScenarioRunner {
    /// Runs `stretch`, `site west lost`, `site west cut`, `site west back`, or `sites healthy`, which waits
    /// up to five minutes for that state.
    func sites(_ command: String, _ words: [String]) throws -> [String] {
        let simulation = try cluster()
        switch command {
        case "stretch": try simulation.stretch()
        case "site":
            guard words.count == 2, let site = SimulatedSites.names.firstIndex(of: words[0]) else {
                throw ScenarioError(description: "site west|east lost|cut|back")
            }
            if words[1] == "back" {
                simulation.returnSites()
            } else {
                simulation.lose(site: site, isCut: words[1] == "cut")
            }
        default:
            simulation.run(seconds: 300) {
                words.allSatisfy { simulation.sites?.text.contains($0) == true }
            }
        }
        if let violation = simulation.violation { return ["VIOLATED \(violation)"] }
        return [simulation.sites?.text ?? "not stretched"]
    }
}
