import CephCommon

/// The point in an archive's history that a page shows.
package struct PictureMoment: Sendable {
    /// The times of the commit that produced this state and of the archive's newest commit, in seconds since
    /// 1970.
    private let made: Double
    private let newest: Double
    private let version: UInt64
    /// A caveat that explains why the cluster's state may have differed at that moment.
    private let doubt: String?
    private let isFollowed: Bool
    /// The reason why the cluster's current state is unknown.
    private let trouble: String?

    package init(
        made: Double, newest: Double, version: UInt64, doubt: String?, isFollowed: Bool, trouble: String?
    ) {
        (self.made, self.newest, self.version, self.doubt) = (made, newest, version, doubt)
        (self.isFollowed, self.trouble) = (isFollowed, trouble)
    }

    func dump(to fields: inout CephFormatter) {
        fields.float("made", made)
        fields.float("newest", newest)
        fields.int("version", version)
        fields.string("doubt", doubt ?? "")
        fields.bool("followed", isFollowed)
        fields.string("trouble", trouble ?? "")
    }
}
