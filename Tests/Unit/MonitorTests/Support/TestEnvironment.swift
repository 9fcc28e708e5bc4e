import MonitorHarness

typealias TestEnvironment = SteppedEnvironment
