import SystemSupport

/// CPU time, which unlike wall-clock time does not depend on the load of the machine.
package enum CPUTime {
    package static var ofThread: Duration { ThreadClock.current?.cpuTime ?? .zero }
}
