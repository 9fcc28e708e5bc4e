import NIOCore

/// A key of a std::map or an element of a std::set: ordered as C++ orders it.
public protocol CephOrdered {
    static func precedes(_ left: Self, _ right: Self) -> Bool
}

extension CephOrdered where Self: Comparable {
    @inlinable public static func precedes(_ left: Self, _ right: Self) -> Bool { left < right }
}

extension UInt8: CephOrdered {}
extension UInt16: CephOrdered {}
extension UInt32: CephOrdered {}
extension UInt64: CephOrdered {}
extension Int8: CephOrdered {}
extension Int16: CephOrdered {}
extension Int32: CephOrdered {}
extension Int64: CephOrdered {}

/// std::string compares bytes; Swift's `<` compares by Unicode, which differs.
extension String: CephOrdered {
    public static func precedes(_ left: String, _ right: String) -> Bool {
        // Iterating over `utf8` would locate the string's storage again for every byte.
        let leftBytes = left.utf8Span.span
        let rightBytes = right.utf8Span.span
        for index in 0..<Swift.min(leftBytes.count, rightBytes.count)
        where leftBytes[index] != rightBytes[index] {
            // Escaped bytes sort after ASCII, as the original bytes do, but also after all other text.
            guard Swift.min(leftBytes[index], rightBytes[index]) < 0x80 else {
                return left.cephBytes.lexicographicallyPrecedes(right.cephBytes)
            }
            return leftBytes[index] < rightBytes[index]
        }
        return leftBytes.count < rightBytes.count
    }
}

/// A std::map: keys in C++'s order, kept in a sorted array (maps here are read far more often than
/// changed, and decoding appends). On the wire: count u32, then key and value in order.
///
/// It is not a `Collection`: with integer keys, subscripting by position and by key would be confused.
public struct CephMap<Key: CephOrdered, Value> {
    public typealias Element = (key: Key, value: Value)
    /// The pairs in order.
    @inlinable public var elements: [Element] { storage }
    @usableFromInline var storage: [Element]

    @inlinable public init() { storage = [] }

    @inlinable public init(_ pairs: some Sequence<(Key, Value)>) {
        storage = []
        for (key, value) in pairs { self[key] = value }
    }

    /// Creates a map from pairs that are probably sorted already. For duplicate keys, the last pair wins.
    ///
    /// Hostile input may have them in any order: sorting once prevents quadratic time.
    @inlinable public init(inAnyOrder pairs: [Element]) {
        storage = pairs
        var index = 1
        while index < count, Key.precedes(key(at: index - 1), key(at: index)) { index += 1 }
        guard index < count else { return }
        let order = sortedUniqueIndices(count: count) { Key.precedes(key(at: $0), key(at: $1)) }
        storage = order.map { pairs[$0] }
    }

    @inlinable public var count: Int { storage.count }
    @inlinable public var isEmpty: Bool { storage.isEmpty }
    // Closures, because a key path of a generic type is instantiated on every use, which takes longer than
    // traversing most maps.
    @inlinable public var keys: [Key] { storage.map { $0.key } }
    @inlinable public var values: [Value] { storage.map { $0.value } }

    /// The index of the first key that is not before `key`.
    @inlinable public func lowerBound(_ key: Key) -> Int {
        let elements = storage.span
        var low = 0
        var high = elements.count
        if high > 0, Key.precedes(elements[high - 1].key, key) { return high }
        while low < high {
            // The sum of two array indices cannot overflow.
            let middle = (low &+ high) >> 1
            if Key.precedes(elements[middle].key, key) { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// Returns the key at `index`. `storage[index].key` would also copy the value, which may be large.
    /// - Parameter index: below ``count``.
    @inlinable func key(at index: Int) -> Key { storage.span[index].key }

    @inlinable func index(of key: Key) -> (index: Int, found: Bool) {
        let index = lowerBound(key)
        return (index, index < storage.count && !Key.precedes(key, self.key(at: index)))
    }

    @inlinable public func contains(_ key: Key) -> Bool { index(of: key).found }

    @inlinable public subscript(key: Key) -> Value? {
        get {
            let (index, found) = index(of: key)
            return found ? storage[index].value : nil
        }
        set {
            let (index, found) = index(of: key)
            switch (found, newValue) {
            case (true, let value?): storage[index].value = value
            case (true, nil): storage.remove(at: index)
            case (false, let value?): storage.insert((key, value), at: index)
            case (false, nil): break
            }
        }
    }

    /// The value of `key`; if it is absent, `initial` is inserted first.
    @inlinable public subscript(key: Key, default initial: @autoclosure () -> Value) -> Value {
        get { self[key] ?? initial() }
        _modify {
            let (index, found) = index(of: key)
            if !found { storage.insert((key, initial()), at: index) }
            yield &storage[index].value
        }
    }

    @inlinable @discardableResult
    public mutating func removeValue(forKey key: Key) -> Value? {
        let (index, found) = index(of: key)
        return found ? storage.remove(at: index).value : nil
    }

    @inlinable public mutating func removeAll() { storage.removeAll() }

    @inlinable public mutating func removeAll(where test: (Element) throws -> Bool) rethrows {
        try storage.removeAll(where: test)
    }

    @inlinable public func mapValues<T>(_ transform: (Value) throws -> T) rethrows -> CephMap<Key, T> {
        var result = CephMap<Key, T>()
        result.storage = try storage.map { ($0.key, try transform($0.value)) }
        return result
    }

    @inlinable public func filter(_ test: (Element) throws -> Bool) rethrows -> CephMap {
        var result = CephMap()
        result.storage = try storage.filter(test)
        return result
    }
}

/// The indices of `count` keys in ascending order of the keys. Of equal keys, only the last is included.
///
/// The function is not generic, because compiling the sort for each type of map slows the release build.
@usableFromInline @inline(never) @_semantics("optimize.no.crossmodule")
func sortedUniqueIndices(count: Int, by precedes: (Int, Int) -> Bool) -> [Int] {
    // The sort is stable, so equal keys stay in their order.
    let sorted = (0..<count).sorted(by: precedes)
    return sorted.indices.filter { $0 + 1 == count || precedes(sorted[$0], sorted[$0 + 1]) }.map {
        sorted[$0]
    }
}

/// Conforms to `Sequence` but not `Collection`: with integer keys, a subscript by index would be mistaken for
/// the subscript by key.
extension CephMap: Sequence {
    @inlinable public func makeIterator() -> IndexingIterator<[Element]> { storage.makeIterator() }
    @inlinable public var first: Element? { storage.first }
    @inlinable public var last: Element? { storage.last }
    @inlinable public var underestimatedCount: Int { storage.count }
}

extension CephMap: ExpressibleByDictionaryLiteral {
    @inlinable public init(dictionaryLiteral pairs: (Key, Value)...) {
        storage = []
        if !pairs.isEmpty { insertUnspecialized(pairs) }
    }

    /// Inserts the pairs of a literal. The attributes prevent a specialized copy for each type of map, which
    /// would slow the release build although most literals are empty.
    @usableFromInline @inline(never) @_semantics("optimize.no.crossmodule")
    mutating func insertUnspecialized(_ pairs: [(Key, Value)]) {
        for (key, value) in pairs { self[key] = value }
    }
}

extension CephMap: Equatable where Key: Equatable, Value: Equatable {
    public static func == (left: Self, right: Self) -> Bool {
        // Large maps are often compared with their copies to find changes, so check for shared storage first.
        guard left.storage.count == right.storage.count else { return false }
        if left.storage.span.isIdentical(to: right.storage.span) { return true }
        return left.storage.elementsEqual(right.storage) { $0.key == $1.key && $0.value == $1.value }
    }
}
extension CephMap: Hashable where Key: Hashable, Value: Hashable {
    public func hash(into hasher: inout Hasher) {
        for (key, value) in storage {
            hasher.combine(key)
            hasher.combine(value)
        }
    }
}
extension CephMap: Sendable where Key: Sendable, Value: Sendable {}

extension CephMap: CephDecodable where Key: CephDecodable, Value: CephDecodable {
    @inlinable public init(from decoder: inout CephDecoder) throws {
        var pairs: [Element] = []
        for index in 0..<(try decoder.count()) {
            do {
                let key = try Key(from: &decoder)
                let value = try decoder.field("(\(key))") { try Value(from: &$0) }
                pairs.append((key, value))
            } catch let error as CephDecodingError {
                throw error.within("[\(index)]")
            }
        }
        self.init(inAnyOrder: pairs)
    }
}
extension CephMap: CephEncodable where Key: CephEncodable, Value: CephEncodable {
    @inlinable public func encode(into encoder: inout CephEncoder) {
        encoder.count(count)
        for (key, value) in storage {
            key.encode(into: &encoder)
            value.encode(into: &encoder)
        }
    }
}

/// A std::set: elements in C++'s order. On the wire: count u32, elements.
public struct CephSet<Element: CephOrdered> {
    @usableFromInline var map: CephMap<Element, Void> = CephMap()

    @inlinable public init() {}
    @inlinable public init(_ elements: some Sequence<Element>) {
        for element in elements { insert(element) }
    }

    @inlinable public func contains(_ element: Element) -> Bool { map.contains(element) }

    /// Inserts `element`, and returns whether it was absent.
    @inlinable @discardableResult
    public mutating func insert(_ element: Element) -> Bool {
        let before = map.count
        map[element] = ()
        return map.count > before
    }

    /// Removes `element`, and returns whether it was present.
    @inlinable @discardableResult
    public mutating func remove(_ element: Element) -> Bool { map.removeValue(forKey: element) != nil }

    @inlinable public mutating func removeAll() { map.removeAll() }
}

extension CephSet: RandomAccessCollection {
    @inlinable public var startIndex: Int { 0 }
    @inlinable public var endIndex: Int { map.count }
    @inlinable public subscript(position: Int) -> Element { map.storage[position].key }
}
extension CephSet: ExpressibleByArrayLiteral {
    @inlinable public init(arrayLiteral elements: Element...) { self.init(elements) }
}
extension CephSet: Equatable where Element: Equatable {
    public static func == (left: Self, right: Self) -> Bool { left.elementsEqual(right) }
}
extension CephSet: Hashable where Element: Hashable {
    public func hash(into hasher: inout Hasher) { for element in self { hasher.combine(element) } }
}
extension CephSet: Sendable where Element: Sendable {}
extension CephSet: CephDecodable where Element: CephDecodable {
    @inlinable public init(from decoder: inout CephDecoder) throws {
        var elements: [CephMap<Element, Void>.Element] = []
        for index in 0..<(try decoder.count()) {
            do {
                elements.append((try Element(from: &decoder), ()))
            } catch let error as CephDecodingError {
                throw error.within("[\(index)]")
            }
        }
        map = CephMap(inAnyOrder: elements)
    }
}
extension CephSet: CephEncodable where Element: CephEncodable {
    @inlinable public func encode(into encoder: inout CephEncoder) {
        encoder.count(count)
        for element in self { element.encode(into: &encoder) }
    }
}
