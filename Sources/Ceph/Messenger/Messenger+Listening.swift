import CephEncoding
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix

/// A listening socket.
struct Listener: Sendable {
    let address: EntityAddress
    let channel: any Channel
}

extension Messenger {
    /// Listens at each of the addresses, with msgr v1 or v2 by their kind. Port 0 selects a free port. Must
    /// be called before the first connection.
    /// - Parameter announced: the addresses to announce instead (`public_bind_addr`), for use with NAT.
    package func bind(
        _ addresses: EntityAddressVector, announcing announced: EntityAddressVector? = nil
    ) async throws {
        var bound = addresses
        // A peer may connect before the last of the addresses is bound.
        own.withLockedValue { $0 = announced ?? addresses }
        do {
            for index in bound.addresses.indices {
                bound.addresses[index].socket.port = try await listen(at: bound.addresses[index])
            }
        } catch {
            // The caller may try again.
            await closeListeners { _ in true }
            throw error
        }
        let made = bound
        own.withLockedValue { $0 = announced ?? made }
    }

    /// Rebinds this side to `addresses` only, and announces `announced` to peers. Monitors identify this side by
    /// address, so connections to them are reopened; all others stay open.
    ///
    /// After an error it can be called again. Until it succeeds, sockets at earlier addresses stay open.
    package func move(to addresses: EntityAddressVector, announcing announced: EntityAddressVector)
        async throws
    {
        announce(announced)
        registry.withLockedValue { registry in
            for address in addresses.addresses { registry.former[address] = nil }
        }
        // A port changes its protocol only if the old socket closes first.
        await closeListeners { old in addresses.addresses.contains { $0 != old && $0.socket == old.socket } }
        let open = registry.withLockedValue { $0.listeners.map(\.address) }
        for address in addresses.addresses where !open.contains(address) { _ = try await listen(at: address) }
        let former = registry.withLockedValue { $0.former }
        await closeListeners { !addresses.addresses.contains($0) && former[$0] == nil }
    }

    /// Announces new addresses to peers. Connections to other monitors are reopened after their queues have been sent,
    /// because a queued message may report the move.
    package func announce(_ addresses: EntityAddressVector) {
        guard ownAddresses != addresses else { return }
        own.withLockedValue { $0 = addresses }
        for connection in connections where connection.peerType == .mon { retire(connection) }
    }

    /// Keeps the current listeners open across ``move(to:announcing:)``. Peers that connect through them are given the
    /// former addresses, because they would reject any others.
    package func keepAddresses() {
        let own = ownAddresses
        registry.withLockedValue { registry in
            for listener in registry.listeners where registry.former[listener.address] == nil {
                registry.former[listener.address] = own
            }
        }
    }

    /// Also listens at former addresses of this side.
    /// - Parameter announced: the addresses that peers look for.
    package func listen(atFormer addresses: EntityAddressVector, announcing announced: EntityAddressVector)
        async throws
    {
        for address in addresses.addresses {
            registry.withLockedValue { $0.former[address] = announced }
            _ = try await listen(at: address)
        }
    }

    /// Closes the sockets at earlier addresses. Connections that they accepted stay open.
    package func leaveFormerAddresses() async {
        let former = registry.withLockedValue { registry in
            defer { registry.former = [:] }
            return registry.former
        }
        await closeListeners { former[$0] != nil }
    }

    private func closeListeners(where isUnwanted: (EntityAddress) -> Bool) async {
        let unwanted = registry.withLockedValue { registry in
            defer { registry.listeners.removeAll { isUnwanted($0.address) } }
            return registry.listeners.filter { isUnwanted($0.address) }
        }
        for listener in unwanted { try? await listener.channel.close().get() }
    }

    /// - Returns: the port.
    private func listen(at address: EntityAddress) async throws -> UInt16 {
        let isV1 = address.kind == .legacy
        let bootstrap = ServerBootstrap(group: unauthenticatedGroup ?? group)
            .serverChannelOption(
                .backlog, value: Int32(clamping: max(configuration.socketOptions.backlog, 1))
            )
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { channel in
                // Without free file descriptors, the listener backs off before it accepts again.
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(AcceptBackoffHandler())
                }
            }
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try self.accept(channel, isV1: isV1) }
            }
        let channel = try await bootstrap.bind(to: try address.socketAddress()).get()
        var made = address
        if let port = channel.localAddress?.port { made.socket.port = UInt16(truncatingIfNeeded: port) }
        let listener = Listener(address: made, channel: channel)
        let isOpen = registry.withLockedValue { registry in
            if !registry.isShutDown { registry.listeners.append(listener) }
            return !registry.isShutDown
        }
        if !isOpen { try? await channel.close().get() }
        return made.socket.port
    }

    private func accept(_ channel: any Channel, isV1: Bool) throws {
        let peer = EntityAddress(
            kind: isV1 ? .legacy : .msgr2, socket: channel.remoteAddress?.cephAddress ?? .init())
        let connection: Connection? = registry.withLockedValue { registry in
            guard !registry.isClosed, !registry.refusesClients else { return nil }
            let listener = registry.listeners.first { $0.channel === channel.parent }
            let announced = listener.flatMap { registry.former[$0.address] } ?? ownAddresses
            let state = ConnectionState(
                policy: policies.standard, phase: .handshaking,
                peer: EntityName(EntityType(rawValue: 0), EntityName.anyNumber),
                addresses: EntityAddressVector([peer]))
            let connection = Connection(
                id: registry.nextID(), messenger: self, target: nil, announced: announced, state: state)
            registry.accepting.insert(connection)
            return connection
        }
        guard let connection else { throw WireError("the messenger accepts no new peers") }
        try add(to: channel, connection, attempt: 0, role: .server, at: peer, isV1: isV1)
    }
}
