import CephEncoding
import Glibc
import NIOConcurrencyHelpers
import NIOCore

/// Turning clients away while the dispatcher's loop is blocked. Every peer except a monitor is a client here.
extension Messenger {
    /// Disconnects all clients, and refuses all new sockets until ``admitClients()``.
    package func disconnectAndRefuseClients() {
        registry.withLockedValue { $0.refusesClients = true }
        for connection in connections where connection.peerType != .mon {
            // Only a socket's own loop may close it, but any thread may shut it down. If the blocked loop resumes
            // and reuses the descriptor just now, another connection breaks and is reopened.
            connection.state.withLockedValue { state in
                guard let transport = state.transport, transport.channel.eventLoop === dispatcherLoop,
                    let descriptor = transport.descriptor
                else { return }
                _ = Glibc.shutdown(descriptor, CInt(SHUT_RDWR))
            }
            close(connection, notifying: .lossy)
        }
    }

    package func admitClients() { registry.withLockedValue { $0.refusesClients = false } }
}
