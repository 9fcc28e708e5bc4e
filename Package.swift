// swift-tools-version: 6.1
import PackageDescription

let nio: Target.Dependency = .product(name: "NIOCore", package: "swift-nio")
let nioConcurrency: Target.Dependency = .product(name: "NIOConcurrencyHelpers", package: "swift-nio")
let nioPosix: Target.Dependency = .product(name: "NIOPosix", package: "swift-nio")
let nioEmbedded: Target.Dependency = .product(name: "NIOEmbedded", package: "swift-nio")
let system: Target.Dependency = .product(name: "SystemPackage", package: "swift-system")
let nioHTTP1: Target.Dependency = .product(name: "NIOHTTP1", package: "swift-nio")
let deque: Target.Dependency = .product(name: "DequeModule", package: "swift-collections")
let heap: Target.Dependency = .product(name: "HeapModule", package: "swift-collections")
let histogram: Target.Dependency = .product(name: "Histogram", package: "hdrhistogram-swift")
let argumentParser: Target.Dependency = .product(
    name: "ArgumentParser", package: "swift-argument-parser")

let package = Package(
    name: "swift-ceph-mon",
    products: [
        .library(name: "CephEncoding", targets: ["CephEncoding"]),
        .library(name: "CephTypes", targets: ["CephTypes"]),
        .library(name: "MonitorStore", targets: ["MonitorStore"]),
        .executable(name: "monstore-tool", targets: ["monstore-tool"]),
        .executable(name: "swift-ceph-mon", targets: ["swift-ceph-mon"]),
        .executable(name: "monctl", targets: ["monctl"]),
        .executable(name: "monbench", targets: ["monbench"]),
        .executable(name: "monsim", targets: ["monsim"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-system", from: "1.6.1"),
        .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", from: "0.2.0"),
    ],
    targets: [
        .systemLibrary(name: "CLevelDB", providers: [.apt(["libleveldb-dev"])]),
        .target(name: "CLevelDBFiles", dependencies: ["CLevelDB"]),
        .systemLibrary(name: "CLinux"),
        .systemLibrary(name: "COpenSSL", pkgConfig: "libcrypto", providers: [.apt(["libssl-dev"])]),
        .systemLibrary(name: "COpenSSLCMS", pkgConfig: "libcrypto", providers: [.apt(["libssl-dev"])]),
        .systemLibrary(name: "CTLS", pkgConfig: "libssl", providers: [.apt(["libssl-dev"])]),
        .systemLibrary(name: "CSnappy", pkgConfig: "snappy", providers: [.apt(["libsnappy-dev"])]),
        .systemLibrary(name: "CLZ4", pkgConfig: "liblz4", providers: [.apt(["liblz4-dev"])]),
        .systemLibrary(name: "CZstandard", pkgConfig: "libzstd", providers: [.apt(["libzstd-dev"])]),
        .systemLibrary(name: "CZlib", pkgConfig: "zlib", providers: [.apt(["zlib1g-dev"])]),
        .systemLibrary(name: "CBZip2", providers: [.apt(["libbz2-dev"])]),
        .systemLibrary(name: "CTCMalloc", providers: [.apt(["libgoogle-perftools-dev"])]),
        .target(name: "CXXHash", linkerSettings: [.linkedLibrary("xxhash")]),
        .systemLibrary(name: "CRocksDB", providers: [.apt(["librocksdb-dev"])]),

        .target(name: "CCRC32C"),
        .target(name: "CCrashReport"),
        .target(name: "SeededRandom"),
        .target(name: "CephEncoding", dependencies: ["CCRC32C", nio]),
        .target(name: "CephTypes", dependencies: ["CephEncoding", nio]),
        .target(
            name: "DatabaseReader",
            dependencies: ["CBZip2", "CCRC32C", "CLZ4", "CSnappy", "CXXHash", "CZlib", "CZstandard", heap]),
        .target(name: "LevelDBWriter", dependencies: ["CSnappy", "DatabaseReader"]),
        .target(
            name: "MonitorStore",
            dependencies: [
                "CephEncoding", "CephTypes", "CLevelDB", "CLevelDBFiles", "CLinux", "CRocksDB",
                "DatabaseReader", "LevelDBWriter", nio,
            ]),
        .target(
            name: "StoreAnalysis",
            dependencies: ["CephEncoding", "CephTypes", "DatabaseReader", "MonitorStore", nio]),
        .target(
            name: "ClusterArchive",
            dependencies: [
                "COpenSSLCMS", "CZstandard", "CephEncoding", "CephTypes", "MonitorStore", "StoreAnalysis",
                nio,
            ]),
        .target(name: "CephMessages", dependencies: ["CephEncoding", "CephTypes", nio]),
        .target(name: "CephAuth", dependencies: ["COpenSSL", "CephEncoding", "CephTypes", nio]),
        .target(
            name: "Monitor",
            dependencies: [
                "CephAuth", "CephEncoding", "CephMessages", "CephTypes", "MonitorStore", deque, nio,
            ]),
        .target(
            name: "StatusPage", dependencies: ["CephEncoding", "CephTypes", "Monitor"],
            resources: [.embedInCode("Resources/page.html")]),
        .target(name: "WebPort", dependencies: [nio, nioConcurrency, nioHTTP1, nioPosix]),
        .target(
            name: "ClusterWatch",
            dependencies: [
                "CTLS", "CephEncoding", "CephTypes", "ClusterArchive", "Monitor", "MonitorStore",
                "StatusPage",
                "StoreAnalysis", "WebPort", nio, nioConcurrency, nioPosix,
            ]),
        .target(
            name: "MonitorSimulation",
            dependencies: [
                "CephEncoding", "CephMessages", "CephTypes", "Monitor", "MonitorStore", "SeededRandom",
                heap, nio,
            ],
            resources: [.embedInCode("Resources/trace.html")]),
        .target(
            name: "MonitorHarness",
            dependencies: [
                "CephEncoding", "CephMessages", "CephTypes", "DatabaseReader", "Monitor", "MonitorStore",
                "SeededRandom", "StoreAnalysis", nio,
            ]),
        .target(
            name: "Messenger",
            dependencies: [
                "CLZ4", "COpenSSL", "CSnappy", "CZlib", "CZstandard", "CephAuth", "CLinux", "CephEncoding",
                "CephMessages", "CephTypes", nio, nioConcurrency, nioPosix,
            ]),
        .target(
            name: "MonitorDaemon",
            dependencies: [
                "CCrashReport", "CTCMalloc", "CZlib", "CephAuth", "CephEncoding", "CephMessages", "CephTypes",
                "DatabaseReader", "LevelDBWriter", "Messenger", "Monitor", "MonitorStore", "StatusPage",
                "WebPort", deque, heap, nio, nioConcurrency, nioPosix, system,
            ]),
        .executableTarget(
            name: "swift-ceph-mon", dependencies: ["MonitorDaemon"], path: "tools/swift-ceph-mon"),
        .executableTarget(
            name: "monbench",
            dependencies: [
                "CephEncoding", "CephMessages", "CephTypes", "DatabaseReader", "Messenger", "Monitor",
                "MonitorDaemon",
                "MonitorHarness", "MonitorStore", argumentParser, histogram, nio, nioConcurrency, nioPosix,
            ],
            path: "tools/monbench"),
        .executableTarget(
            name: "monctl",
            dependencies: [
                "CephAuth", "CephEncoding", "CephMessages", "CephTypes", "ClusterArchive", "ClusterWatch",
                "Messenger", "Monitor", "MonitorStore", "StoreAnalysis", "WebPort", argumentParser, nio,
                nioPosix, system,
            ],
            path: "tools/monctl"),
        .executableTarget(
            name: "monsim", dependencies: ["Monitor", "MonitorSimulation", argumentParser],
            path: "tools/monsim"),
        .executableTarget(
            name: "monstore-tool",
            dependencies: [
                "CLinux", "CephAuth", "CephEncoding", "CephTypes", "ClusterArchive", "ClusterWatch",
                "DatabaseReader", "Messenger", "Monitor", "MonitorStore", "SeededRandom", "StatusPage",
                "StoreAnalysis", "WebPort", argumentParser, nio, nioPosix,
            ],
            path: "tools/monstore-tool"),
        .target(name: "CountedMalloc", path: "tools/counted-malloc"),
        .executableTarget(
            name: "monfuzz",
            dependencies: [
                "CephEncoding", "CephTypes", "CountedMalloc", "MonitorHarness", "MonitorStore",
                "SeededRandom",
                argumentParser, nio,
            ],
            path: "tools/monfuzz"),
        .executableTarget(
            name: "monfaults", dependencies: ["SeededRandom", "TestSupport", argumentParser],
            path: "tools/monfaults"),
        .executableTarget(
            name: "mapbench",
            dependencies: [
                "CephEncoding", "CephMessages", "CephTypes", "ClusterArchive", "Monitor", "MonitorHarness",
                "MonitorStore", "SeededRandom",
                argumentParser, nio,
            ],
            path: "tools/mapbench"),

        .testTarget(name: "TidyTests"),
        .target(name: "TestSupport", path: "Tests/TestSupport"),
        .target(
            name: "DamagedStores",
            dependencies: [
                "StoreAnalysis", "MonitorStore", "CephTypes", "CephEncoding", "TestSupport", nio,
            ],
            path: "Tests/DamagedStores"),
        .testTarget(
            name: "CephEncodingTests", dependencies: ["CephEncoding", "SeededRandom", "TestSupport", nio]),
        .testTarget(
            name: "CephTypesTests", dependencies: ["CephTypes", "CephEncoding", "SeededRandom", nio]),
        .testTarget(
            name: "DatabaseReaderTests",
            dependencies: [
                "DatabaseReader", "CCRC32C", "CLevelDB", "CRocksDB", "SeededRandom", "TestSupport",
            ]),
        .testTarget(
            name: "MonitorStoreTests",
            dependencies: [
                "MonitorStore", "DatabaseReader", "CephEncoding", "CephTypes", "SeededRandom", "TestSupport",
                nio,
            ]),
        .testTarget(
            name: "StoreAnalysisTests",
            dependencies: [
                "StoreAnalysis", "DamagedStores", "MonitorStore", "CephTypes", "CephEncoding", "SeededRandom",
                "TestSupport", nio,
            ]),
        .testTarget(
            name: "ClusterArchiveTests",
            dependencies: [
                "ClusterArchive", "StoreAnalysis", "MonitorStore", "CephTypes", "CephEncoding",
                "SeededRandom", nio,
            ]),
        .testTarget(
            name: "LevelDBWriterTests",
            dependencies: [
                "monstore-tool", "LevelDBWriter", "DatabaseReader", "MonitorStore", "CLevelDB",
                "SeededRandom", "TestSupport",
            ]),
        .testTarget(
            name: "MonstoreToolTests",
            dependencies: [
                "monstore-tool", "StoreAnalysis", "MonitorStore", "CephTypes", "CephEncoding", "TestSupport",
                nio,
            ]),
        .testTarget(
            name: "CephMessagesTests",
            dependencies: ["CephMessages", "CephTypes", "CephEncoding", "SeededRandom", "TestSupport", nio]),
        .testTarget(
            name: "CephAuthTests",
            dependencies: ["CephAuth", "CephTypes", "CephEncoding", "SeededRandom", "TestSupport", nio]),
        .testTarget(
            name: "MonitorTests",
            dependencies: [
                "Monitor", "CephAuth", "CephMessages", "CephTypes", "CephEncoding", "MonitorHarness",
                "MonitorStore", "SeededRandom", "StoreAnalysis", "TestSupport", nio,
            ]),
        .testTarget(
            name: "MonitorSimulationTests",
            dependencies: ["MonitorSimulation", "Monitor", "MonitorStore", "TestSupport"],
            exclude: ["Scripts"]),
        .testTarget(
            name: "MessengerTests",
            dependencies: [
                "Messenger", "CephAuth", "CephMessages", "CephTypes", "CephEncoding", "SeededRandom",
                "TestSupport", nio, nioConcurrency, nioEmbedded, nioPosix,
            ]),
        .testTarget(
            name: "MonitorDaemonTests",
            dependencies: [
                "CZlib", "CephEncoding", "CephMessages", "CephTypes", "MonitorDaemon", "Monitor", "Messenger",
                "MonitorStore", "TestSupport", "WebPort", nio, nioConcurrency, nioEmbedded, nioPosix,
            ]),
        .testTarget(
            name: "ClusterWatchTests",
            dependencies: [
                "CephEncoding", "CephTypes", "ClusterArchive", "ClusterWatch", "Monitor", "MonitorHarness",
                "MonitorStore", "StatusPage", "StoreAnalysis", "TestSupport", "WebPort",
                nio, nioConcurrency, nioPosix,
            ]),
        .testTarget(
            name: "DocumentationTests",
            dependencies: [
                "monbench", "monctl", "monfuzz", "monsim", "monstore-tool", "swift-ceph-mon",
                "CephEncoding", "CephTypes", "DatabaseReader", "LevelDBWriter", "MonitorStore",
                "StoreAnalysis", "TestSupport", nio,
            ]),
        .testTarget(
            name: "InteropTests",
            dependencies: [
                "monbench", "monctl", "monsim", "monstore-tool", "swift-ceph-mon", "DamagedStores",
                "Messenger",
                "CephAuth", "CephMessages", "CephTypes", "CephEncoding", "ClusterArchive", "Monitor",
                "MonitorHarness", "MonitorStore", "SeededRandom", "TestSupport", nio, nioConcurrency,
                nioPosix,
            ]),
    ],
    swiftLanguageModes: [.v6],
    cxxLanguageStandard: .cxx17
)

// By default a compiler process handles 25 files and reads the whole module for them, which doubles the build
// time of large modules. SwiftPM forbids unsafe flags in a package that is a versioned dependency, so the
// flags are omitted when this package is in a `checkouts` directory.
//
// Exclusivity checks take a tenth of a commit's instructions, mostly for `ByteBuffer` accesses. The modules
// that move bytes therefore have them only in debug builds. The state machine, whose objects call each other,
// always has them.
//
// A commit calls the Swift runtime thousands of times, and calls into a shared library are slower. The
// monitor and its benchmark therefore link the runtime statically in every release build, as the released
// programs do.
if !Context.packageDirectory.contains("/checkouts/") {
    let movingBytes = ["CephEncoding", "CephTypes", "CephMessages", "CephAuth", "MonitorStore", "Messenger"]
    for target in package.targets where target.type != .system {
        target.swiftSettings = [
            .unsafeFlags(["-driver-batch-size-limit", "1000"], .when(configuration: .debug))
        ]
        if ["swift-ceph-mon", "monbench"].contains(target.name) {
            target.swiftSettings?.append(.unsafeFlags(["-static-stdlib"], .when(configuration: .release)))
            target.linkerSettings = [
                .unsafeFlags(["-static-stdlib", "-use-ld=lld"], .when(configuration: .release))
            ]
        }
        guard movingBytes.contains(target.name) else { continue }
        target.swiftSettings?.append(
            .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release)))
    }
}

// SwiftPM compiles the plugins of all dependencies with every build, so only tools/docs asks for this one.
if Context.environment["SWIFT_CEPH_MON_DOCS"] != nil {
    package.dependencies.append(
        .package(url: "https://github.com/swiftlang/swift-docc-plugin", from: "1.5.0"))
}

// `tools/test-module NAME` builds only one test target and its dependencies.
if let wanted = Context.environment["SWIFT_CEPH_MON_ONLY"] {
    let targets = Dictionary(uniqueKeysWithValues: package.targets.map { ($0.name, $0) })
    var reached: Set<String> = []
    var packages: Set<String> = []
    var open = wanted.split(separator: ",").map(String.init)
    while let name = open.popLast() {
        guard let target = targets[name], reached.insert(name).inserted else { continue }
        for dependency in target.dependencies {
            switch dependency {
            case .byNameItem(let name, _), .targetItem(let name, _): open.append(name)
            case .productItem(_, let package, _, _): package.map { _ = packages.insert($0) }
            @unknown default: break
            }
        }
    }
    package.targets.removeAll { !reached.contains($0.name) }
    package.products = []
    package.dependencies.removeAll { dependency in
        guard case .sourceControl(_, let location, _) = dependency.kind else { return false }
        return !packages.contains { location.hasSuffix("/\($0)") }
    }
}
