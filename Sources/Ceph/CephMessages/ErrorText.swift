import Glibc

/// The C library's descriptions of error numbers.
enum ErrorText {
    /// `(13) Permission denied` as `cpp_strerror` gives it, whatever the sign.
    static func text(of result: Int32) -> String {
        let number = result.magnitude
        guard let known = Int32(exactly: number) else { return "(\(number)) Unknown error \(number)" }
        // Sound: `strerror` returns a C string for any number, and the string is copied at once.
        let text = unsafe String(cString: strerror(known))
        return "(\(known)) \(text)"
    }
}
