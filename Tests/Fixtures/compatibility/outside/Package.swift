// swift-tools-version: 6.2
import PackageDescription

// tools/verify/libraries says where this repository is.
let url = Context.environment["SWIFT_CEPH_MON_URL"] ?? ""

let package = Package(
    name: "outside",
    dependencies: [.package(url: url, branch: "main")],
    targets: [
        .executableTarget(
            name: "outside",
            dependencies: [
                .product(name: "CephEncoding", package: "swift-ceph-mon"),
                .product(name: "CephTypes", package: "swift-ceph-mon"),
                .product(name: "MonitorStore", package: "swift-ceph-mon"),
            ])
    ]
)
