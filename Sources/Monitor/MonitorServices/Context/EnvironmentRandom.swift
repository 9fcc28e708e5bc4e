import ConsensusTypes

/// A generator that takes its numbers from the environment's random bytes.
package struct EnvironmentRandom: RandomNumberGenerator {
    private let environment: any BasicEnvironment

    package init(_ environment: any BasicEnvironment) { self.environment = environment }

    package func next() -> UInt64 {
        environment.randomBytes(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
}
