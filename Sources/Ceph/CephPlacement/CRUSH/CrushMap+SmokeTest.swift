/// Why a CRUSH map would crash or hang the OSDs and clients that compute placements with it.
package enum CrushHazard: Hashable, Sendable {
    /// A bucket that a rule reaches refers to a bucket that does not exist.
    case missingBucket(Int32, in: Int32)
    /// A bucket that a rule reaches is its own ancestor.
    case cycle(through: Int32)
    /// A rule takes too long to find this many devices.
    case endless(rule: Int, devices: Int)
}

extension CrushMap {
    /// The inputs that ceph-mon tests (`mon_osd_crush_smoke_test`).
    private static let smokeInputs: ClosedRange<Int32> = 0...50

    /// Tests rules, and returns the first hazard found.
    ///
    /// Ceph's monitor runs this test in a child process, and checks whether the process crashes or times out.
    /// This implementation counts the work instead, so the result does not depend on the host.
    /// - Parameters:
    ///   - trials: the rules, each with the number of devices that it must find.
    ///   - effort: the number of items that a rule may examine for one input, which corresponds roughly to
    ///   Ceph's limit of 0.1 s. A valid MSR rule needs millions while the cluster still lacks hosts. All
    ///   rules together may examine four times as many.
    package func smokeTest(_ trials: [(rule: Int, devices: Int)], effort: Int = 1 << 24) -> CrushHazard? {
        if let hazard = brokenHierarchy(under: trials.compactMap { rule($0.rule) }) { return hazard }
        let (mapper, workspace) = (CrushMapper(self, effortLimit: effort), CrushWorkspace())
        let weights = [UInt32](repeating: 0x10000, count: max(0, Int(maxDevices)))
        // The test blocks the monitor, so an expensive map is tested with fewer inputs.
        for input in Self.smokeInputs where workspace.spent <= effort / 16 {
            for (rule, devices) in trials {
                let before = workspace.spent
                _ = mapper.map(
                    rule: rule, x: input, resultMax: devices, weights: weights, workspace: workspace)
                guard workspace.spent - before < effort, workspace.spent / 4 < effort else {
                    return .endless(rule: rule, devices: devices)
                }
            }
        }
        return nil
    }

    /// Checks the hierarchy below the rules' starting points. Ceph's mapper does not validate it, and a few
    /// sample inputs may miss the defect.
    private func brokenHierarchy(under rules: [CrushRule]) -> CrushHazard? {
        let starts = rules.flatMap(\.steps).filter { $0.operation == .take }.map(\.argument1)
        var (entered, left) = (Set<Int32>(), Set<Int32>())
        for start in starts {
            guard let top = bucket(start), entered.insert(start).inserted else { continue }
            var path = [(id: start, items: top.items.makeIterator())]
            while let (above, last) = path.last.map({ ($0.id, path.count - 1) }) {
                guard let item = path[last].items.next() else {
                    left.insert(path.removeLast().id)
                    continue
                }
                guard item < 0, !left.contains(item) else { continue }
                guard let below = bucket(item) else { return .missingBucket(item, in: above) }
                guard entered.insert(item).inserted else { return .cycle(through: item) }
                path.append((item, below.items.makeIterator()))
            }
        }
        return nil
    }
}
