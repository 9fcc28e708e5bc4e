extension [MemTable.Entry] {
    /// Sorts the entries by their keys in `arena`, and keeps equal keys in order.
    ///
    /// The standard library's sort takes twice as many instructions, because it checks the bounds of both keys for each
    /// comparison. This merge sort checks a key once for each merge.
    mutating func sort(in arena: Span<UInt8>) {
        var scratch = self
        sort(indices, in: arena, scratch: &scratch)
    }

    /// Sorts a range in which `scratch` has the same entries. The two arrays swap roles at each level, which saves a copy.
    private mutating func sort(_ range: Range<Int>, in arena: Span<UInt8>, scratch: inout Self) {
        guard range.count > 1 else { return }
        let middle = range.lowerBound + range.count / 2
        let first = range.lowerBound..<middle
        let second = middle..<range.upperBound
        scratch.sort(first, in: arena, scratch: &self)
        scratch.sort(second, in: arena, scratch: &self)
        var target = mutableSpan
        scratch.merge(first, second, in: arena, into: &target)
    }

    /// Merges two adjacent sorted runs into the same positions of `target`.
    private func merge(
        _ first: Range<Int>, _ second: Range<Int>, in arena: Span<UInt8>,
        into target: inout MutableSpan<Element>
    ) {
        let source = span
        var left = first.lowerBound
        var right = second.lowerBound
        var next = left
        // A monitor writes many keys in ascending order, and such runs need only one comparison.
        if source[right].key(in: arena).compare(source[right - 1].key(in: arena)) < 0 {
            var leftKey = source[left].key(in: arena)
            var rightKey = source[right].key(in: arena)
            while true {
                defer { next += 1 }
                if rightKey.compare(leftKey) < 0 {
                    target[next] = source[right]
                    right += 1
                    guard right < second.upperBound else { break }
                    rightKey = source[right].key(in: arena)
                } else {
                    target[next] = source[left]
                    left += 1
                    guard left < first.upperBound else { break }
                    leftKey = source[left].key(in: arena)
                }
            }
        }
        for index in left..<first.upperBound { target[next + index - left] = source[index] }
        for index in right..<second.upperBound { target[index] = source[index] }
    }
}
