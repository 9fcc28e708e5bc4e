extension OSDMap {
    /// Names the OSDs that are down but in, with the flag that keeps each in; nil if there are none. Their PGs cannot become
    /// clean, so monitors keep every osdmap since they failed.
    package var osdsThatBlockTrimming: String? {
        let down = osdNumbers.filter { exists($0) && !isUp($0) && isIn($0) }
        guard !down.isEmpty else { return nil }
        let parents = CrushParents(crush)
        let named = down.prefix(5).map { osd in
            "osd.\(osd) is down"
                + (noOutFlag(of: osd, parents).map { " and kept in by \($0)" } ?? " but still in")
        }
        return named.joined(separator: ", ")
            + (down.count > 5 ? ", and \(down.count - 5) more OSDs are down" : "")
    }

    private func noOutFlag(of osd: Int32, _ parents: CrushParents) -> String? {
        if flags.contains(.noOut) { return "the cluster's noout flag" }
        if state(of: osd).contains(.noOut) { return "its noout flag" }
        for item in [osd] + parents.ancestors(of: osd).map(\.id)
        where crushNodeFlags[item]?.contains(.noOut) == true {
            return "the noout flag of \(crush.itemNames[item] ?? "\(item)")"
        }
        guard let number = crush.itemClasses[osd], deviceClassFlags[number]?.contains(.noOut) == true else {
            return nil
        }
        return "the noout flag of class \(crush.classNames[number] ?? "\(number)")"
    }
}
