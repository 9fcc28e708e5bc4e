import CephEncoding

// Containers formatted as Ceph's C++ stream operators print them (src/include/types.h).

extension CephMap where Key: CustomStringConvertible, Value: CustomStringConvertible {
    /// A std::map: `{a=1,b=2}`.
    package var streamText: String { "{" + map { "\($0.key)=\($0.value)" }.joined(separator: ",") + "}" }
}

extension CephSet where Element: CustomStringConvertible {
    /// A std::set: `1,2`.
    package var streamText: String { map(\.description).joined(separator: ",") }
}

extension Array where Element: CustomStringConvertible {
    /// A std::vector: `[1,2]`.
    package var streamText: String { "[" + map(\.description).joined(separator: ",") + "]" }
}

extension UTime {
    /// The time as `utime_t::gmtime` prints it: `2021-04-01T12:00:00.123456Z`. A duration is printed as in
    /// ``description``.
    package var zuluDescription: String {
        let text = description
        return text.hasSuffix("+0000") ? text.dropLast(5) + "Z" : text
    }

    /// The time as Ceph prints a `ceph::real_time`, the type of newer fields:
    /// `2021-04-01T12:00:00:123456+0000`, with a colon before the microseconds.
    package var clockDescription: String {
        isZero ? "0.000000" : description.replacing(".", with: ":")
    }
}
