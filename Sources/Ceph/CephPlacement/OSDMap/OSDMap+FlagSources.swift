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

    /// Names the OSDs that are down but in, with the flag that keeps each in; nil if there are none. Their PGs cannot become
    /// clean, so monitors keep every osdmap since they failed.
    package var osdsThatBlockTrimming: String? {
        let down = osdNumbers.filter { isDown($0) && isIn($0) }
        guard !down.isEmpty else { return nil }
        let parents = CrushParents(crush)
        let named = down.prefix(5).map {
            "osd.\($0) is down \(reasonForIn(source(of: .noOut, .noOut, for: $0, parents: parents)))"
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
