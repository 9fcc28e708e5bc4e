import CephEncoding
import CephMessages

/// A peer that stays connected and subscribed while the maps change.
struct Listener {
    /// The subscriptions, and the maps whose versions they count.
    private static let subscriptions: [(name: String, map: MapVersions.Map?)] = [
        ("monmap", .monmap), ("osdmap", .osdmap), ("mdsmap", .fsmap), ("fsmap", .fsmap),
        ("fsmap.user", .fsmap), ("mgrmap", .mgrmap), ("servicemap", .servicemap), ("log-info", .log),
        ("kv:mgr/", .kv), ("config", nil), ("NVMeofGw", nil),
    ]

    /// ceph-mon aborts when a commit ends a one-time subscription to some other maps. Ceph's programs make none of those.
    private static let oneTimeMaps: [MapVersions.Map?] = [.osdmap, .fsmap, .servicemap]

    private let label: String
    let client: DirectClient

    init(_ client: DirectClient, label: String) {
        self.client = client
        self.label = label
    }

    /// Subscribes to the versions that follow the current ones.
    func subscribe(
        as peer: SimulatedPeer, at release: CephRelease, isOneTime: Bool, after versions: MapVersions
    ) {
        for (name, map) in Self.subscriptions where peer.maySubscribe(to: name, at: release) {
            guard !isOneTime || Self.oneTimeMaps.contains(map) else { continue }
            client.subscribe(to: [name], from: map.map { versions[$0] + 1 } ?? 0, isOneTime: isOneTime)
        }
    }

    /// Records the messages since the last call, separately for each type.
    ///
    /// The monitors may divide a step into different commits, and a peon may apply two commits at once. So consecutive
    /// osdmaps count as one message, and only the last version of any other map counts.
    func record(into transcript: inout Transcript, naming name: EpochNaming) async throws {
        let messages = try await client.messagesAfterRoundTrip()
        for (kind, messages) in Dictionary(grouping: messages, by: { "\(type(of: $0.body))" }) {
            let received: [ReceivedMessage] =
                switch messages[0].body {
                case is MOSDMap: Self.joinOSDMaps(messages, naming: name)
                case is MLog, is MConfig: messages.map { ReceivedMessage($0, naming: name) }
                // The barriers write keys, and their number varies. The survey compares the empty updates.
                case is MKVData:
                    messages.filter { ($0.body as? MKVData)?.values.isEmpty == false }
                        .map { ReceivedMessage($0, naming: name) }
                default: messages.suffix(1).map { ReceivedMessage($0, naming: name) }
                }
            transcript.add(received, to: "\(label), \(kind)")
        }
    }

    private static func joinOSDMaps(_ messages: [MessageEnvelope], naming name: EpochNaming)
        -> [ReceivedMessage]
    {
        var runs: [(body: MOSDMap, header: MessageEnvelope)] = []
        for message in messages {
            guard var body = message.body as? MOSDMap else { continue }
            if let run = runs.last, run.body.lastEpoch + 1 == body.firstEpoch,
                run.header.original?.version == message.original?.version
            {
                for (epoch, map) in run.body.maps { body.maps[epoch] = map }
                for (epoch, map) in run.body.incrementalMaps { body.incrementalMaps[epoch] = map }
                runs.removeLast()
            }
            runs.append((body, message))
        }
        return runs.map { ReceivedMessage($0.body, header: $0.header, naming: name) }
    }
}
