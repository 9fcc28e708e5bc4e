import Foundation

enum Environment {
    /// Reads a number that scales a test from the environment.
    static func number(_ name: String) -> Int? { ProcessInfo.processInfo.environment[name].flatMap(Int.init) }
}
