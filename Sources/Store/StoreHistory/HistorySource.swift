import CephEncoding
import NIOCore
import StoreModel

/// The events of one service in order, made on demand.
final class HistorySource {
    struct Keyed {
        /// The event without its changes.
        var event: HistoryEvent
        let describe: () -> [String]
        /// The event's position among other services' events; nil if its time is unknown.
        var key: UTime?
        /// The Paxos version that committed it; 0 if that is not in the log any more.
        var position: UInt64
    }

    private var history: any ServiceHistory
    private var versions: ArraySlice<UInt64>
    private let order: PaxosOrder
    private var waiting: [Keyed] = []
    private var lastKey: UTime?

    init(_ history: any ServiceHistory, order: PaxosOrder, after known: UInt64) throws {
        self.history = history
        self.order = order
        versions = try history.versions()[...]
        if known > 0, self.history.begin(after: known) { versions = versions.drop { $0 <= known } }
    }

    /// The next event, without consuming it.
    func peek() -> Keyed? {
        while waiting.isEmpty, let version = versions.popFirst() {
            // In reverse, so that the next one can be removed cheaply.
            waiting = moments(of: version).map { keyed($0, version) }.reversed()
        }
        return waiting.last
    }

    func take() -> Keyed? {
        _ = peek()
        return waiting.popLast()
    }

    private func moments(of version: UInt64) -> [HistoryMoment] {
        do {
            return try history.moments(of: version)
        } catch {
            return [HistoryMoment(["cannot be read: \(error)"])]
        }
    }

    private func keyed(_ moment: HistoryMoment, _ version: UInt64) -> Keyed {
        let position = order.position(of: history.service, version)
        let estimate = position > 0 ? order.time(at: position) : moment.hint
        let correction =
            moment.mayBeEarly && position > 0
            ? moment.time.flatMap { order.correction(of: $0, at: position) } : nil
        let own = correction ?? moment.time ?? estimate
        let isEstimated = moment.time == nil || correction != nil || moment.mayBeEarly && position == 0
        // A service's versions keep their order, even if clocks were set back.
        let key = [own, lastKey].compactMap(\.self).max()
        lastKey = key
        var event = HistoryEvent(
            time: own ?? key, isEstimated: isEstimated, service: history.service, version: version,
            changes: [])
        event.paxosVersion = position > 0 ? position : nil
        return Keyed(event: event, describe: moment.describe, key: key, position: position)
    }
}
