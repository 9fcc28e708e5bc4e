import SystemSupport
import TestSupport
import Testing

@Suite struct SpawnTests {
    private func run(_ script: String, _ configure: (inout Spawn) -> Void = { _ in }) throws -> Int32 {
        var child = Spawn(["/bin/sh", "-c", script])
        configure(&child)
        return try Spawn.wait(for: child.start())
    }

    @Test func `the exit status is reported as a shell reports it`() throws {
        #expect(try run("exit 3") == 3)
        #expect(try run("kill -9 $$") == 137)
    }

    @Test func `a child gets its environment and redirections`() throws {
        let directory = try TemporaryDirectory()
        let (input, output) = ("\(directory.path)/input", "\(directory.path)/output")
        try FileSystem.write("in\n".utf8, to: input, mode: 0o600)
        try FileSystem.write([], to: output, mode: 0o600)
        let status = try run(#"read -r line; echo "$line $WORD" >&2"#) {
            $0.environment = ["WORD": "given"]
            $0.redirections = [.read(0, from: input), .write(1, to: output), .duplicate(2, of: 1), .close(1)]
        }
        #expect(status == 0 && FileSystem.text(of: output) == "in given\n")
    }

    @Test(arguments: [true, false])
    func `a child leads a session only on request`(startsSession: Bool) throws {
        // The sixth field of the file is the session's id.
        let script = #"read -r _ _ _ _ _ session _ </proc/self/stat; test "$session" = $$"#
        #expect(try run(script) { $0.startsSession = startsSession } == (startsSession ? 0 : 1))
    }

    @Test func `PATH is searched only on request`() throws {
        var child = Spawn(["true"])
        let error = #expect(throws: SystemError.self) { _ = try child.start() }
        #expect(error?.description == "cannot start true: No such file or directory")
        child.searchesPath = true
        #expect(try Spawn.wait(for: child.start()) == 0)
    }
}
