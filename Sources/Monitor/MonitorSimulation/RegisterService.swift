import CephCommands
import CephEncoding
import Monitor
import MonitorServices
import NIOCore
import StoreModel

/// A service that exists only in simulations: registers that clients read and write. Every write has a unique
/// text, and each version lists its writes, so that the invariant checker can verify what a client saw.
final class RegisterService: ServiceState, PaxosService {
    static let prefix = "sim"
    private var pending: [(register: String, text: String)] = []

    static var commands: [Command<RegisterService>] { registerCommands }

    // Registers are read from the store on demand, and a version is plain text.
    func updateFromPaxos() throws {}
    func forgetState() {}
    func read(_ proposal: StoreTransaction) throws {}

    func createInitial() throws { pending = [] }
    func createPending() throws { pending = [] }

    func encodePending(into transaction: inout StoreTransaction) throws {
        guard !pending.isEmpty || lastCommitted == 0 else { return }
        let version = lastCommitted + 1
        let log = pending.map { "\($0.register)=\($0.text)\n" }.joined()
        put(version, ByteBuffer(cephText: log), into: &transaction)
        for (register, text) in pending {
            transaction.put(name, "register_\(register)", ByteBuffer(cephText: text))
        }
        putLastCommitted(version, into: &transaction)
    }

    func trimTarget() throws -> UInt64 { lastCommitted > 20 ? lastCommitted - 20 : 0 }
    func shouldStashFull() -> Bool { false }
    func proposalDelay() -> Duration? { .zero }

    fileprivate func set(_ register: String, to text: String) { pending.append((register, text)) }

    fileprivate func answer(_ register: String) throws -> String {
        let text = try value("register_\(register)").map { $0.cephText } ?? ""
        return "\(lastCommitted) \(text)"
    }
}

extension RegisterService {
    private static let registerCommands: [Command<RegisterService>] = [
        .read("sim get name=register,type=CephString") {
            service, call in
            CommandReply(text: try service.answer(try call.arguments.string("register") ?? ""))
        },
        .write(
            "sim set name=register,type=CephString name=text,type=CephString"
        ) { service, call in
            let register = try call.arguments.string("register") ?? ""
            let text = try call.arguments.string("text") ?? ""
            service.set(register, to: text)
            return .propose(CommandReply(text: "\(register)=\(text)"), now: true)
        },
    ]
}
