/// Merges cursors into one order of internal keys. The children that have an entry are kept
/// sorted: in a run of entries from one child each step costs a single comparison.
struct MergingCursor {
    /// The child with the first entry; invalid after the last entry. It is kept outside of `children`, so that most steps do
    /// not modify an array. At first it is an empty child, which ranks last.
    private(set) var top: InternalCursor
    /// The other children. A child that becomes the top one changes places with its predecessor.
    private var children: [InternalCursor]
    /// The indices of the valid `children`, in key order.
    private var waiting: [Int] = []

    init(_ sources: [EntrySource]) {
        children = sources.enumerated().map { InternalCursor($1, rank: $0) }
        top = InternalCursor(EntrySource(), rank: sources.count)
    }

    mutating func seekToFirst() throws {
        try restart { try $0.seekToFirst() }
    }

    mutating func seek(_ target: InternalKey) throws {
        try restart { try $0.seek(target) }
    }

    /// Moves to the next entry. Does nothing after the last one.
    @inline(__always)
    mutating func next() throws {
        try top.next()
        if !top.entry.isValid {
            promoteFirstWaiting()
        } else if !waiting.isEmpty, compareTop(with: waiting[0]) > 0 {
            resettleTop()
        }
    }

    /// Invalidates the cursor, for use after an error.
    mutating func invalidate() {
        top.invalidate()
        waiting.removeAll(keepingCapacity: true)
    }

    private mutating func restart(_ move: (inout InternalCursor) throws -> Void) throws {
        invalidate()
        restoreOrder()
        for index in children.indices { try move(&children[index]) }
        let valid = children.indices.filter { children[$0].entry.isValid }
        waiting = valid.sorted { children[$0].entry.compare(children[$1].entry) < 0 }
        promoteFirstWaiting()
    }

    @inline(__always)
    private func compareTop(with index: Int) -> Int {
        let children = children.span
        return top.entry.compare(children[index].entry)
    }

    /// Returns each child to its first place, so that errors and ties do not depend on earlier moves.
    private mutating func restoreOrder() {
        for index in children.indices {
            while children[index].rank != index {
                let rank = children[index].rank
                if rank == children.count {
                    swap(&top, &children[index])
                } else {
                    children.swapAt(index, rank)
                }
            }
        }
    }

    private mutating func promoteFirstWaiting() {
        guard !waiting.isEmpty else { return }
        swap(&top, &children[waiting.removeFirst()])
    }

    /// Moves the top child, which now sorts after the first waiting one, to its sorted position.
    private mutating func resettleTop() {
        var low = 1
        var high = waiting.count
        while low < high {
            let middle = low + (high - low) / 2
            if compareTop(with: waiting[middle]) > 0 { low = middle + 1 } else { high = middle }
        }
        let first = waiting[0]
        for index in 1..<low { waiting[index - 1] = waiting[index] }
        waiting[low - 1] = first
        swap(&top, &children[first])
    }
}
