import CephPlacement
import StoreContents

extension StoreProfile {
    package init(_ source: StoreSource) {
        self.init(value: source.value(of:))
        cluster = cluster ?? source.newestOSDMap?.fsid
    }
}
