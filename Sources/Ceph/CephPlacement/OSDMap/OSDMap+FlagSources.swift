import CephEncoding

extension OSDMap {
    /// The place in which a flag such as `noout` is set for an OSD.
    package enum FlagSource {
        case cluster, osd
        case crushNode(Int32)
        case deviceClass(Int32)
    }

    /// Finds a flag that applies to an OSD (`OSDMap::is_noout` and the like); nil if it is not set.
    /// - Parameter parents: evaluated only if a CRUSH node has flags.
    package func source(
        of state: OSDState, _ flag: OSDMapFlags, for osd: Int32, parents: @autoclosure () -> CrushParents
    ) -> FlagSource? {
        if flags.contains(flag) { return .cluster }
        if self.state(of: osd).contains(state) { return .osd }
        if !crushNodeFlags.isEmpty {
            for node in [osd] + parents().ancestors(of: osd).map(\.id)
            where crushNodeFlags[node]?.contains(state) == true { return .crushNode(node) }
        }
        guard let number = crush.itemClasses[osd], deviceClassFlags[number]?.contains(state) == true else {
            return nil
        }
        return .deviceClass(number)
    }

    /// The epoch in which an OSD last went down; 1 if it has never been up.
    package func downEpoch(of osd: Int32) -> UInt64 {
        max(UInt64(osdInfos.element(osd, default: OSDInfo()).downAt), 1)
    }

    /// The OSDs that are in, and have been down since one of `epochs`, in the order of their failures.
    ///
    /// While its PGs are not clean, an OSD holds the osdmaps since its failure. So it holds none of a range of untrimmed epochs if
    /// it failed after them, and it was no obstacle to the last trim if it failed before them.
    package func osds(downSince epochs: Range<UInt64>) -> [Int32] {
        osdNumbers.filter { isDown($0) && isIn($0) && epochs.contains(downEpoch(of: $0)) }
            .sorted { downEpoch(of: $0) < downEpoch(of: $1) }
    }

    /// Names OSDs that are down but in, with the flag that keeps each in and the epoch of its failure.
    package func describe(down: [Int32]) -> String {
        let parents = CrushParents(crush)
        let named = down.prefix(5).map { osd in
            let noOut = source(of: .noOut, .noOut, for: osd, parents: parents)
            return
                "osd.\(osd) is down \(reasonForIn(noOut)) (since e\(downEpoch(of: osd)))"
        }
        return named.joined(separator: ", ")
            + (down.count > 5 ? ", and \(down.count - 5) more OSDs are down" : "")
    }

    private func reasonForIn(_ noOut: FlagSource?) -> String {
        switch noOut {
        case nil: "but still in"
        case .cluster: "and kept in by the cluster's noout flag"
        case .osd: "and kept in by its noout flag"
        case .crushNode(let id): "and kept in by the noout flag of \(crush.itemNames[id] ?? "\(id)")"
        case .deviceClass(let id): "and kept in by the noout flag of class \(crush.classNames[id] ?? "\(id)")"
        }
    }
}
