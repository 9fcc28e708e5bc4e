import Foundation

extension Process {
    /// Starts the program as a shell does, with no signal blocked.
    ///
    /// Threads of a pool have most signals blocked, a child inherits that, and ceph-mon would never see SIGTERM.
    public func start() throws {
        var none = sigset_t()
        var before = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, &before)
        defer { pthread_sigmask(SIG_SETMASK, &before, nil) }
        try run()
    }

    /// Ends the program cleanly (SIGTERM), and kills it if it has not ended within ten seconds.
    public func end() {
        if isRunning { terminate() }
        if waitForEnd(seconds: 10) == nil { crash() }
    }

    /// Ends the program as a power failure would (SIGKILL).
    public func crash() {
        kill(processIdentifier, SIGKILL)
        waitForEnd()
    }

    /// Waits until the program has ended.
    ///
    /// `waitUntilExit` may wait for ever. Foundation hears of an end by a socket, and when it closes that of one process, it can
    /// forget the next one's, which has the same number.
    /// - Returns: the status as a shell has it, 137 for a killed program; nil if it still runs after `seconds`.
    @discardableResult
    public func waitForEnd(seconds: Double = 60) -> Int32? {
        let deadline = Date().addingTimeInterval(seconds)
        while true {
            if !isRunning {
                return terminationReason == .exit ? terminationStatus : 128 + terminationStatus
            }
            var found = siginfo_t()
            // Only looks: the status stays for Foundation.
            if waitid(P_PID, id_t(processIdentifier), &found, WEXITED | WNOHANG | WNOWAIT) == 0,
                found.si_signo == SIGCHLD
            {
                let status = found._sifields._sigchld.si_status
                return found.si_code == CLD_EXITED ? status : 128 + status
            }
            if Date() > deadline { return nil }
            usleep(2000)
        }
    }
}
