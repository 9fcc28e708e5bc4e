import Glibc
import SystemPackage
import SystemSupport

/// Bytes that keep their memory alive, with the value semantics of an `ArraySlice`. Unlike an array, a buffer throws when
/// memory runs out, because the sizes come from files, and a C function can fill it without zeroing it first.
///
/// The type keeps three invariants: `start` points to `capacity` bytes
/// that `allocation` owns, the first `count` of them are initialized, and shared memory is never written.
///
/// A buffer reuses its memory only if no copy or slice of it is left, so loops release those before they refill it.
@safe struct ByteBuffer: @unchecked Sendable {
    @safe private final class Allocation {
        let start: UnsafeMutablePointer<UInt8>
        let size: Int

        /// Sound because the memory is freed only once, by `deinit`.
        init?(size: Int) {
            guard let memory = unsafe malloc(size) else { return nil }
            unsafe start = memory.bindMemory(to: UInt8.self, capacity: size)
            self.size = size
        }

        deinit { unsafe free(start) }
    }

    private var allocation: Allocation?
    private var start: UnsafeMutablePointer<UInt8>?
    private(set) var count = 0
    private(set) var capacity = 0

    var isEmpty: Bool { count == 0 }

    /// The bytes of memory that the buffer keeps alive.
    var footprint: Int { allocation?.size ?? 0 }

    /// Sound because the span borrows the buffer, which therefore can neither change nor release its allocation.
    var span: Span<UInt8> {
        @inline(__always) @_lifetime(borrow self) borrowing get {
            let bytes = unsafe UnsafeBufferPointer(start: start, count: count)
            return unsafe _overrideLifetime(Span(_unsafeElements: bytes), borrowing: self)
        }
    }

    subscript(index: Int) -> UInt8 { span[index] }

    /// Returns a slice that shares the memory and is indexed from 0. Sound because the range is checked.
    subscript(range: Range<Int>) -> ByteBuffer {
        precondition(range.lowerBound >= 0 && range.upperBound <= count)
        var slice = self
        unsafe slice.start = start?.advanced(by: range.lowerBound)
        slice.count = range.count
        slice.capacity = range.count
        return slice
    }

    subscript(range: PartialRangeFrom<Int>) -> ByteBuffer { self[range.lowerBound..<count] }

    /// Returns a range for a caller's pointer API. The pointer is valid until the buffer is changed or released.
    @unsafe @inline(__always)
    func pointer(to range: Range<Int>) -> UnsafeRawBufferPointer {
        precondition(range.lowerBound >= 0 && range.upperBound <= count)
        return unsafe UnsafeRawBufferPointer(start: start?.advanced(by: range.lowerBound), count: range.count)
    }

    /// Keeps at most the first `length` bytes.
    @inline(__always)
    mutating func truncate(to length: Int) {
        count = max(0, min(count, length))
    }

    /// Ensures that `extra` more bytes fit, in memory that no other buffer shares.
    @inline(__always)
    mutating func reserve(_ extra: Int, for file: String) throws {
        if extra <= capacity - count, isKnownUniquelyReferenced(&allocation) { return }
        try reallocate(toHold: count + max(extra, 0), for: file)
    }

    /// Sound because `reserve` has made space for the bytes, in memory that `bytes` cannot be borrowed from.
    @inline(__always)
    mutating func append(_ bytes: Span<UInt8>, for file: String) throws {
        try reserve(bytes.count, for: file)
        unsafe bytes.withUnsafeBufferPointer { source in
            guard let start = unsafe start, let first = source.baseAddress else { return }
            unsafe (start + count).initialize(from: first, count: source.count)
        }
        count += bytes.count
    }

    /// Lends `space` uninitialized bytes after the contents to a C function.
    /// - Parameter fill: returns the number of bytes that it has written. It must have initialized all of them.
    @unsafe mutating func append(
        atMost space: Int, for file: String, _ fill: (UnsafeMutableRawBufferPointer) throws -> Int
    ) throws {
        try reserve(space, for: file)
        let written = try unsafe fill(
            UnsafeMutableRawBufferPointer(start: start?.advanced(by: count), count: space))
        precondition(written >= 0 && written <= space)
        count += written
    }

    /// Sound because the new allocation holds at least `needed` bytes, and the old one lives until it is copied.
    @inline(never)
    private mutating func reallocate(toHold needed: Int, for file: String) throws {
        let grown = needed > capacity ? min(capacity &* 2, needed &+ (64 << 20)) : 0
        let wanted = max(needed, grown, 64)
        guard let larger = Allocation(size: wanted) else {
            throw DatabaseReaderError(
                .unreadable, file: file, reason: "cannot allocate \(wanted) bytes", systemError: .noMemory)
        }
        if let start = unsafe start { unsafe larger.start.initialize(from: start, count: count) }
        allocation = larger
        unsafe start = larger.start
        capacity = wanted
    }
}

extension ByteBuffer {
    /// Keeps the first `length` bytes, and appends a range of `source`.
    @inline(__always)
    mutating func replace(
        after length: Int, with range: Range<Int>, of source: borrowing ByteBuffer, for file: String
    ) throws {
        truncate(to: length)
        try append(source.span.extracting(range), for: file)
    }

    /// Returns a copy with zeros in `range`, for a checksum that leaves out a field.
    func zeroing(_ range: Range<Int>, for file: String) throws -> ByteBuffer {
        let zeros = [UInt8](repeating: 0, count: range.count)
        var copy = self[0..<range.lowerBound]
        try copy.append(zeros.span, for: file)
        try copy.append(span.extracting(range.upperBound...), for: file)
        return copy
    }
}
