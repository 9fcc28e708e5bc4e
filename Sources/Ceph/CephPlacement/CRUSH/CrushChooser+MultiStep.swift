// Multi-step retry (MSR) rules (`crush_msr_do_rule` in src/crush/mapper.c, since squid). If a device is out,
// they retry the entire descent instead of only its last step.
//
// A rule consists of blocks of the form `take`, `choosemsr` …, `emit`. A block's first step divides its
// result positions into strides, and each later step subdivides them. An item that a step chose for one
// stride is not used for another.

extension CrushChooser {
    /// The maximum number of steps in a block. Each is a level of recursion. Real hierarchies have a dozen levels.
    static let longestBlock = 32

    /// A block's steps, and the result positions that it fills.
    private struct Block {
        let steps: ArraySlice<CrushRule.Step>
        let rule: CrushRule
        let resultMax: Int
        let collisionTries: UInt32
        let result: UnsafeMutablePointer<Int32>
        var attempt: UInt32 = 0
    }

    /// - Returns: the number of valid entries in `result`.
    mutating func runMultiStep(
        _ rule: CrushRule, result: UnsafeMutablePointer<Int32>, resultMax: Int32
    ) -> Int {
        let width = Int(resultMax)
        result.update(repeating: CrushMapper.none, count: width)
        var descents = msrDescents
        var collisionTries = msrCollisionTries
        var next = rule.steps.startIndex
        settings: while next < rule.steps.endIndex {
            let value = UInt32(bitPattern: rule.steps[next].argument1)
            switch rule.steps[next].operation {
            case .setMSRDescents: descents = value
            case .setMSRCollisionTries: collisionTries = value
            default: break settings
            }
            next += 1
        }
        var filled = 0
        var place = 0
        while next < rule.steps.endIndex {
            guard let end = rule.endOfBlock(from: next) else { return 0 }
            let steps = rule.steps[(next + 1)..<end]
            let root = rule.steps[next].argument1
            next = end + 1
            guard root < 0 else {
                guard steps.isEmpty, root < maxDevices else { return 0 }
                if place < width { emit(root, at: place, rule, result, &filled) }
                place += 1
                continue
            }
            guard let bucket = index(of: root), !steps.isEmpty, steps.count <= Self.longestBlock,
                let fanOut = Self.fanOut(of: steps, resultMax: width)
            else { return 0 }
            let last = min(place + fanOut, width)
            guard place < last else { continue }
            for level in 0..<steps.count {
                chosen(level).update(repeating: CrushMapper.undefined, count: width)
            }
            var block = Block(
                steps: steps, rule: rule, resultMax: width, collisionTries: collisionTries, result: result)
            let wanted = filled + last - place
            while block.attempt < descents, filled < wanted, effort > 0 {
                _ = choose(in: bucket, level: 0, total: fanOut, from: place, to: last, block, &filled)
                block.attempt += 1
            }
            place = last
        }
        return rule.type == CrushRule.msrFirstN ? filled : width
    }

    /// The number of devices that a block chooses; nil on overflow.
    private static func fanOut(of steps: ArraySlice<CrushRule.Step>, resultMax: Int) -> Int? {
        var product = 1
        for step in steps {
            let count = step.argument1 == 0 ? resultMax : Int(step.argument1)
            product = product.multipliedReportingOverflow(by: count).partialValue
            guard count > 0, product > 0, product <= Int(UInt32.max) else { return nil }
        }
        return product
    }

    /// The items that a step has chosen, stride by stride. Each stride's items are at its start.
    private func chosen(_ level: Int) -> UnsafeMutablePointer<Int32> { vectors + level * width }

    private func emit(
        _ item: Int32, at place: Int, _ rule: CrushRule, _ result: UnsafeMutablePointer<Int32>,
        _ filled: inout Int
    ) {
        result[rule.type == CrushRule.msrFirstN ? filled : place] = item
        filled += 1
    }

    /// Makes one attempt to fill the empty positions in `first..<last` from a bucket.
    /// - Parameter total: the number of positions that the steps from this one on would fill, including any
    ///   beyond `last`.
    /// - Returns: the number of positions filled.
    private mutating func choose(
        in bucket: Int, level: Int, total: Int, from first: Int, to last: Int, _ block: Block,
        _ filled: inout Int
    ) -> Int {
        let step = block.steps[block.steps.startIndex + level]
        let length = total / (step.argument1 == 0 ? block.resultMax : Int(step.argument1))
        let mine = chosen(level)
        // Items below which no device was found. Other strides may use them, but only from the next attempt
        // on.
        let vain = chosen(block.steps.count + level)
        let isLastLevel = level == block.steps.count - 1
        let devices = chosen(block.steps.count - 1)
        var count = 0
        effort -= last - first + Self.descentEffort
        for (stride, start) in Swift.stride(from: first, to: last, by: length).enumerated() {
            let end = min(start + length, last)
            vain[start] = CrushMapper.undefined
            guard effort > 0, (start..<end).contains(where: { devices[$0] == CrushMapper.undefined }),
                let item = find(
                    step.argument2, below: bucket, stride: stride, block,
                    accepting: { item in
                        (first..<last).first { mine[$0] == item }.map { $0 >= start && $0 < end } ?? true
                    })
            else { continue }
            if step.argument2 == 0 {
                // Skip a device that further steps would have to choose from, or that is out.
                guard length == 1, isLastLevel, !isOut(item) else { continue }
                mine[start] = item
                emit(item, at: start, block.rule, block.result, &filled)
                count += 1
                continue
            }
            guard !isLastLevel, let child = index(of: item) else { continue }
            let found = choose(
                in: child, level: level + 1, total: length, from: start, to: end, block, &filled)
            count += found
            guard
                let free = (start..<end).first(where: {
                    mine[$0] == item || mine[$0] == CrushMapper.undefined
                }),
                mine[free] != item
            else { continue }
            mine[free] = item
            if found == 0 { vain[start] = item }
        }
        for start in Swift.stride(from: first, to: last, by: length)
        where vain[start] != CrushMapper.undefined {
            let end = min(start + length, last)
            if let place = (start..<end).last(where: { mine[$0] != CrushMapper.undefined }) {
                mine[place] = CrushMapper.undefined
            }
        }
        return count
    }

    /// Finds an item of a type below a bucket that no other stride uses; nil if all tries fail.
    private mutating func find(
        _ type: Int32, below start: Int, stride: Int, _ block: Block, accepting isFree: (Int32) -> Bool
    ) -> Int32? {
        let turn =
            block.attempt &* UInt32(truncatingIfNeeded: block.resultMax) &+ UInt32(truncatingIfNeeded: stride)
        for collision in 0..<block.collisionTries {
            let r = Int32(bitPattern: turn << 16 &+ collision)
            var bucket = start
            while true {
                let size = buckets[bucket].size
                effort -= size + Self.descentEffort
                guard effort > 0, size > 0 else { return nil }
                let item = choose(in: bucket, r: r, position: Int32(truncatingIfNeeded: stride))
                if item >= 0 {
                    // A device was reached instead of a bucket, so this branch has no level of the wanted
                    // type.
                    guard type == 0 else { return nil }
                    if isFree(item) { return item }
                    break
                }
                guard let child = index(of: item) else { return nil }
                if buckets[child].type == type {
                    if isFree(item) { return item }
                    break
                }
                bucket = child
            }
        }
        return nil
    }
}

extension CrushRule {
    /// Whether the rule retries all its steps together.
    public var isMultiStep: Bool { type == Self.msrFirstN || type == Self.msrIndep }

    /// The index of the emit step that ends the block starting here; nil if the block is malformed.
    fileprivate func endOfBlock(from start: Int) -> Int? {
        guard steps[start].operation == .take else { return nil }
        let end = steps[(start + 1)...].firstIndex { $0.operation != .chooseMSR }
        return end.flatMap { steps[$0].operation == .emit ? $0 : nil }
    }

    /// The number of scratch vectors that a mapping with this rule needs.
    var vectorCount: Int {
        guard isMultiStep else { return 3 }
        // Two vectors for each step of the longest block. Blocks above the limit are refused.
        let choices = steps.count(where: { $0.operation == .chooseMSR })
        return max(3, 2 * min(choices, CrushChooser.longestBlock))
    }
}
