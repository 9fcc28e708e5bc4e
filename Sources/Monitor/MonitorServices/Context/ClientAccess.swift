import CephCommands
import CephMessages
import Consensus

/// The sessions of clients, and the ways to finish their requests.
package protocol ClientAccess: AnyObject {
    var sessions: [ConnectionID: Session] { get }
    var sessionsInOrder: [Session] { get }
    var combinedFeatureMap: FeatureMap { get }
    func end(_ session: Session)

    /// The request whose handler is running.
    var handledRequest: Request? { get }
    var documents: Documents { get }
    func reply(to request: Request, _ body: any CephMessage)
    func reply(to request: Request, _ reply: CommandReply, version: UInt64?)
    func endWithoutReply(_ request: Request)
    /// Acts on the outcome of a request whose handler has returned earlier.
    func settle(_ request: Request, _ service: (any PaxosService)?, _ handle: () throws -> RequestOutcome)
    func redispatch(_ request: Request)
    func requestMark(_ request: Request, _ reply: CommandReply?) -> RequestMark?
}

extension ClientAccess {
    func reply(to request: Request, _ reply: CommandReply) { self.reply(to: request, reply, version: nil) }
}
