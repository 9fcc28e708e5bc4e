import CephEncoding

/// Walks backwards through the versions, and finds the changes of each field, newest first.
struct ChangeSearch {
    struct Found {
        let part: String
        let old: String?
        let new: String?
        let version: UInt64
        let time: UTime?
        let isChange: Bool
        var isOldKnown = true
    }

    private struct Seen {
        let value: String?
        let version: UInt64
        let time: UTime?
    }

    let wanted: String?
    private(set) var found: [Found] = []
    private var changed: Set<String> = []
    /// The earliest version so far that has each field's value.
    private var seen: [String: Seen] = [:]
    /// The earliest full state so far. A field that it lacks was removed by then.
    private var fullState: Seen?
    /// The earliest full state for each field that some full states do not record.
    private var fullStateOfUnrecorded: [String: Seen?] = [:]

    init(wanted: String?) { self.wanted = wanted }

    mutating func goBack(to version: UInt64, _ touch: BlameTouch) {
        var parts = Set(touch.values.keys).union(touch.gone)
        if touch.isFullState { parts.formUnion(seen.keys) }
        parts.subtract(touch.unrecorded)
        for part in parts where wanted == nil || wanted == part {
            let present = Seen(value: touch.values[part], version: version, time: touch.time)
            if touch.isChange {
                add(part, old: nil, present, isOldKnown: false)
            } else if let before = touch.before {
                add(part, old: before[part], present)
            } else {
                if let later = seen[part] ?? fullStateAfter(part), later.value != present.value {
                    add(part, old: present.value, later)
                }
                seen[part] = present
            }
        }
        guard touch.isFullState else { return }
        for part in touch.unrecorded where fullStateOfUnrecorded[part] == nil {
            fullStateOfUnrecorded[part] = .some(fullState)
        }
        fullState = Seen(value: nil, version: version, time: touch.time)
    }

    private func fullStateAfter(_ part: String) -> Seen? {
        if let known = fullStateOfUnrecorded[part] { return known }
        return fullState
    }

    private mutating func add(_ part: String, old: String?, _ seen: Seen, isOldKnown: Bool = true) {
        changed.insert(part)
        found.append(
            Found(
                part: part, old: old, new: seen.value, version: seen.version, time: seen.time, isChange: true,
                isOldKnown: isOldKnown))
    }

    /// - Parameter base: the values in the oldest version.
    mutating func end(at oldest: UInt64, _ base: BlameTouch) {
        goBack(to: oldest, base)
        for (part, last) in seen where !changed.contains(part) && last.value != nil {
            found.append(
                Found(
                    part: part, old: last.value, new: last.value, version: oldest, time: last.time,
                    isChange: false))
        }
    }
}
