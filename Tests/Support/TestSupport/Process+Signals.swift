import Foundation

extension Process {
    /// Starts the program as a shell does, with no signal blocked.
    ///
    /// Pool threads block most signals and a child inherits the mask, so otherwise ceph-mon would never see
    /// SIGTERM.
    package func start() throws {
        var none = sigset_t()
        var before = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, &before)
        defer { pthread_sigmask(SIG_SETMASK, &before, nil) }
        try run()
    }

    /// Stops the program with SIGTERM, and kills it if it has not exited within ten seconds.
    package func end() {
        if isRunning { terminate() }
        if waitForEnd(seconds: 10) == nil { crash() }
    }

    /// Sends a signal, unless the program has exited: its pid may belong to another process by now.
    package func send(signal: Int32) {
        if isRunning { kill(processIdentifier, signal) }
    }

    /// Kills the program with SIGKILL.
    package func crash() {
        send(signal: SIGKILL)
        waitForEnd()
    }

    /// Waits until the program has exited.
    ///
    /// `waitUntilExit` can hang. Foundation detects an exit through a socket, and closing one process's
    /// socket can unregister the next process's socket if it has the same descriptor number.
    /// - Returns: the exit status as a shell reports it (137 after SIGKILL); nil if the program is still
    ///   running after `seconds`.
    @discardableResult
    package func waitForEnd(seconds: Double = 60) -> Int32? {
        let deadline = Date().addingTimeInterval(seconds)
        while true {
            if !isRunning {
                return terminationReason == .exit ? terminationStatus : 128 + terminationStatus
            }
            var found = siginfo_t()
            // WNOWAIT leaves the status for Foundation to collect.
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
