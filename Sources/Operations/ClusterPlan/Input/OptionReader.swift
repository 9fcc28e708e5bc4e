import CephCluster

/// Takes options out of a Ceph command line, in which they may stand anywhere, and collects the other words.
struct OptionReader {
    /// The words read so far that are not options.
    private(set) var words: [String] = []
    private var rest: ArraySlice<String>

    init(_ arguments: [String]) { rest = arguments[...] }

    /// Returns the next of the named options. `--name=value` counts as `--name value`, and `--` ends the options.
    mutating func next(among names: Set<String>) -> String? {
        while let word = rest.popFirst(), word != "--" {
            let option = OptionWord(word)
            guard names.contains(option.spelling) else {
                words.append(word)
                continue
            }
            if let value = option.attachedValue { rest = [value] + rest }
            return option.spelling
        }
        words += rest
        rest = []
        return nil
    }

    /// Treats an option that was just read as ordinary words.
    mutating func keep(_ option: String, _ value: String) { words.append("\(option)=\(value)") }

    /// Takes the following words that satisfy a condition.
    mutating func values(while isValue: (String) -> Bool) -> [String] {
        let values = rest.prefix(while: isValue)
        rest = rest.dropFirst(values.count)
        return Array(values)
    }

    mutating func value(of option: String, expecting what: String = "a value") throws(PlanError) -> String {
        guard let value = rest.popFirst() else { throw PlanError(usage: "\(option) requires \(what)") }
        return value
    }
}
