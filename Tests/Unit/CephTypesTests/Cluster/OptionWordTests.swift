import CephCluster
import Testing

@Suite struct OptionWordTests {
    @Test func `dashes become underscores in the name, but not in the value`() {
        let word = OptionWord("--mon-host=a-b=c")
        #expect(word.name == "mon_host")
        #expect(word.attachedValue == "a-b=c")
    }

    @Test(arguments: [("false", "false", 0), ("0", "0", 0), ("status", "true", 1)])
    func `a boolean option takes the next word only if it is a boolean`(
        _ next: String, _ value: String, _ wordsLeft: Int
    ) {
        var rest = [next][...]
        #expect(OptionWord("--log-to-stderr").takeSwitchValue(from: &rest) == value)
        #expect(rest.count == wordsLeft)
    }
}
