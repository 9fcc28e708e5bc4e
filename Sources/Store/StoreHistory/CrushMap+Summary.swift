import CephEncoding
import CephPlacement

extension CrushMap {
    /// `replicated, default~ssd by host`
    package func summary(of rule: CrushRule) -> String {
        let steps = rule.steps.compactMap { step -> String? in
            switch step.operation {
            case .take: itemNames[step.argument1] ?? "\(step.argument1)"
            case .chooseFirstN, .chooseIndep, .chooseLeafFirstN, .chooseLeafIndep, .chooseMSR:
                "by \(typeNames[step.argument2] ?? "\(step.argument2)")"
            default: nil
            }
        }
        return
            "\(rule.type == CrushRule.replicated ? "replicated" : "erasure"), \(steps.joined(separator: " "))"
    }
}
