import CephEncoding

#if canImport(Glibc)
    import Glibc
#endif

extension UTime {
    /// As C's `ctime`, in UTC: `Mon Apr 12 11:13:22 2021`.
    package var asctime: String {
        var time = time_t(seconds)
        var parts = tm()
        guard gmtime_r(&time, &parts) != nil else { return "" }
        var text = [CChar](repeating: 0, count: 64)
        guard asctime_r(&parts, &text) != nil else { return "" }
        return String(
            decoding: text.prefix { $0 != 0 && $0 != 10 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }

    /// The duration rounded to a suitable unit (`timespan_str` in src/common/ceph_time.cc): `1.5s`, `97s`,
    /// `42m`, `3d`.
    public var roughly: String {
        if seconds < 2 {
            return CephNumber.general(Double(Float(inSeconds))) + "s"
        }
        let days = seconds / 86400
        let units: [(enough: Bool, number: UInt32, name: String)] = [
            (days / 30 >= 24, days / 365, "y"), (days / 7 >= 12, days / 30, "M"), (days >= 14, days / 7, "w"),
            (seconds >= 48 * 3600, days, "d"), (seconds >= 120 * 60, seconds / 3600, "h"),
            (seconds >= 120, seconds / 60, "m"),
        ]
        let unit = units.first { $0.enough }
        return "\(unit?.number ?? seconds)\(unit?.name ?? "s")"
    }
}
