// swift-tools-version: 6.2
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

// Exclusivity checks take a tenth of a commit's instructions, mostly for `ByteBuffer` accesses. The state machine, whose
// objects call each other, always has them.
let uncheckedExclusivity: [SwiftSetting] = [
    .unsafeFlags(
        ["-enforce-exclusivity=unchecked"],
        .when(configuration: .release, traits: ["UncheckedExclusivity", "Optimized"]))
]
// Unoptimized, the encoder and the simulator take a fifth of the unit tests' CPU time.
let optimizedInDebug: [SwiftSetting] = [
    .unsafeFlags(
        ["-O", "-assert-config", "Debug"],
        .when(configuration: .debug, traits: ["OptimizedTests", "Optimized"]))
]
// The modules that parse bytes from a disk or a network mark each use of an unsafe API.
let memorySafe: [SwiftSetting] = [.strictMemorySafety()]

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
    traits: [
        .trait(
            name: "UncheckedExclusivity",
            description: "Release builds omit exclusivity checks in the modules that move bytes."),
        .trait(
            name: "OptimizedTests",
            description: "Debug builds optimize the encoder and the simulator, and keep their assertions."),
        // Keep the default at one trait. SwiftPM passes several to the compiler in random order, and each change of order
        // recompiles the whole package.
        .trait(name: "Optimized", description: "Has the effects of UncheckedExclusivity and OptimizedTests."),
        .default(enabledTraits: ["Optimized"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-system", from: "1.6.1"),
        .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", from: "0.2.0"),
    ],
    targets: [
        .systemLibrary(
            name: "CLevelDB", path: "Sources/System/C/CLevelDB", providers: [.apt(["libleveldb-dev"])]),
        .target(
            name: "CLevelDBFiles", dependencies: ["CLevelDB", "CWriteAheadLog"],
            path: "Sources/System/C/CLevelDBFiles"),
        .systemLibrary(name: "CLinux", path: "Sources/System/C/CLinux"),
        .systemLibrary(
            name: "COpenSSL", path: "Sources/System/C/COpenSSL", pkgConfig: "libcrypto",
            providers: [.apt(["libssl-dev"])]),
        .systemLibrary(
            name: "CTLS", path: "Sources/System/C/CTLS", pkgConfig: "libssl",
            providers: [.apt(["libssl-dev"])]),
        .systemLibrary(
            name: "CCompression", path: "Sources/System/C/CCompression",
            providers: [.apt(["libbz2-dev", "liblz4-dev", "libsnappy-dev", "libzstd-dev", "zlib1g-dev"])]),
        .systemLibrary(
            name: "CTCMalloc", path: "Sources/System/C/CTCMalloc",
            providers: [.apt(["libgoogle-perftools-dev"])]),
        .target(
            name: "CXXHash", path: "Sources/System/C/CXXHash", linkerSettings: [.linkedLibrary("xxhash")]),
        .systemLibrary(
            name: "CRocksDB", path: "Sources/System/C/CRocksDB", providers: [.apt(["librocksdb-dev"])]),
        .target(
            name: "CRocksDBFiles", dependencies: ["CRocksDB", "CWriteAheadLog"],
            path: "Sources/System/C/CRocksDBFiles"),
        .target(name: "CWriteAheadLog", path: "Sources/System/C/CWriteAheadLog"),

        .target(name: "CCRC32C", path: "Sources/System/C/CCRC32C"),
        .target(name: "CCrashReport", path: "Sources/System/C/CCrashReport"),
        .target(name: "SeededRandom", path: "Sources/System/SeededRandom", swiftSettings: optimizedInDebug),
        .plugin(name: "CommitPlugin", capability: .buildTool(), path: "tools/lib/commit-plugin"),
        .target(name: "BuildIdentity", path: "Sources/System/BuildIdentity", plugins: ["CommitPlugin"]),
        .target(name: "ByteText", path: "Sources/System/ByteText", swiftSettings: memorySafe),
        .target(name: "ToolAdvice", dependencies: ["ByteText"], path: "Sources/System/ToolAdvice"),
        .target(
            name: "SystemSupport", dependencies: ["ByteText", "CLinux", system],
            path: "Sources/System/SystemSupport"),
        .target(
            name: "CephEncoding", dependencies: ["ByteText", "CCRC32C", nio],
            path: "Sources/Ceph/CephEncoding",
            swiftSettings: memorySafe + uncheckedExclusivity + optimizedInDebug),
        .target(
            name: "CephCommon", dependencies: ["ByteText", "CephEncoding", nio],
            path: "Sources/Ceph/CephCommon", swiftSettings: uncheckedExclusivity),
        .target(
            name: "CephCluster",
            dependencies: ["ByteText", "CephCommon", "CephEncoding", "SystemSupport", nio],
            path: "Sources/Ceph/CephCluster", swiftSettings: uncheckedExclusivity),
        .target(
            name: "CephPlacement", dependencies: ["ByteText", "CephCommon", "CephEncoding", nio],
            path: "Sources/Ceph/CephPlacement", swiftSettings: uncheckedExclusivity),
        .target(
            name: "CephTypes",
            dependencies: ["CephCluster", "CephCommon", "CephEncoding", "CephPlacement", nio],
            path: "Sources/Ceph/CephTypes", swiftSettings: uncheckedExclusivity),
        .target(
            name: "DatabaseReader",
            dependencies: ["ByteText", "CCRC32C", "CCompression", "CXXHash", "SystemSupport", heap, system],
            path: "Sources/Store/DatabaseReader",
            swiftSettings: [.strictMemorySafety(), .enableExperimentalFeature("Lifetimes")]),
        .target(
            name: "LevelDBWriter",
            dependencies: ["ByteText", "CCompression", "DatabaseReader", "SystemSupport", system],
            path: "Sources/Store/LevelDBWriter"),
        .target(
            name: "StoreModel", dependencies: ["CephCommon", "CephEncoding", "ToolAdvice", nio, system],
            path: "Sources/Store/StoreModel", swiftSettings: uncheckedExclusivity),
        .target(
            name: "MonitorStore",
            dependencies: [
                "ByteText", "CLevelDB", "CLevelDBFiles", "CLinux", "CRocksDB", "CRocksDBFiles",
                "CWriteAheadLog", "CephCommon", "CephEncoding", "DatabaseReader", "LevelDBWriter",
                "StoreModel", "SystemSupport", "ToolAdvice", nio, system,
            ], path: "Sources/Store/MonitorStore", swiftSettings: uncheckedExclusivity),
        .target(
            name: "ClusterFounding",
            dependencies: ["CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "StoreModel"],
            path: "Sources/Store/ClusterFounding"),
        .target(
            name: "StoreContents",
            dependencies: [
                "ByteText", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "CephTypes",
                "ClusterFounding", "StoreModel", nio,
            ], path: "Sources/Store/StoreContents"),
        .target(
            name: "StoreCompaction",
            dependencies: [
                "ByteText", "CephCommon", "DatabaseReader", "MonitorStore", "SystemSupport", "ToolAdvice",
                system,
            ], path: "Sources/Store/StoreCompaction"),
        .target(
            name: "StoreCheck",
            dependencies: [
                "ByteText", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "CephTypes",
                "ClusterFounding", "DatabaseReader", "MonitorStore", "StoreCompaction", "StoreContents",
                "SystemSupport", "ToolAdvice", nio, system,
            ], path: "Sources/Store/StoreCheck"),
        .target(
            name: "StoreEditing",
            dependencies: [
                "ByteText", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "ClusterFounding",
                "MonitorStore", "StoreCheck", "StoreContents", "SystemSupport", "ToolAdvice", nio,
            ], path: "Sources/Store/StoreEditing"),
        .target(
            name: "StoreHistory",
            dependencies: [
                "ByteText", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephPlacement",
                "CephTypes", "StoreContents", "StoreModel", nio,
            ], path: "Sources/Store/StoreHistory"),
        .target(
            name: "StoreBlame",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "CephTypes", "StoreContents",
                "StoreHistory", "StoreModel", nio,
            ], path: "Sources/Store/StoreBlame"),
        .target(
            name: "StoreUndelete",
            dependencies: [
                "ByteText", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "CephTypes",
                "StoreContents", "StoreHistory", "StoreModel", "ToolAdvice", nio,
            ], path: "Sources/Store/StoreUndelete"),
        .target(
            name: "ClusterArchive",
            dependencies: [
                "ByteText", "CCompression", "COpenSSL", "CephAuth", "CephCluster", "CephCommon",
                "CephEncoding", "CephTypes", "DatabaseReader", "MonitorStore", "StoreCheck", "StoreContents",
                "StoreHistory", "SystemSupport", "ToolAdvice", nio, system,
            ], path: "Sources/Store/ClusterArchive", swiftSettings: memorySafe),
        .target(
            name: "CephMessages",
            dependencies: ["CephCluster", "CephCommon", "CephEncoding", "CephPlacement", nio],
            path: "Sources/Ceph/CephMessages", swiftSettings: memorySafe + uncheckedExclusivity),
        .target(
            name: "CephAuth", dependencies: ["COpenSSL", "CephCluster", "CephEncoding", nio],
            path: "Sources/Ceph/CephAuth", swiftSettings: memorySafe + uncheckedExclusivity),
        .target(
            name: "ConsensusTypes",
            dependencies: ["CephCluster", "CephCommon", "CephEncoding", "StoreModel", "ToolAdvice", nio],
            path: "Sources/Monitor/ConsensusTypes"),
        .target(
            name: "Consensus",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephMessages", "ConsensusTypes", "StoreModel",
                "ToolAdvice", deque, nio,
            ], path: "Sources/Monitor/Consensus", exclude: ["quorum.pml"]),
        .target(
            name: "CephCommands",
            dependencies: ["ByteText", "CephCluster", "CephCommon", "CephEncoding", nio],
            path: "Sources/Ceph/CephCommands", swiftSettings: memorySafe),
        .target(
            name: "MonitorServices",
            dependencies: [
                "ByteText", "CephAuth", "CephCluster", "CephCommands", "CephCommon", "CephEncoding",
                "CephMessages", "CephPlacement", "CephTypes", "ClusterFounding", "ConsensusTypes",
                "StoreModel", "ToolAdvice", deque, nio,
            ], path: "Sources/Monitor/MonitorServices"),
        .target(
            name: "Monitor",
            dependencies: [
                "CephAuth", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages",
                "CephPlacement", "CephTypes", "Consensus", "ConsensusTypes", "MonitorServices", "StoreModel",
                "ToolAdvice", deque, nio,
            ], path: "Sources/Monitor/Monitor"),
        .target(
            name: "StatusPage",
            dependencies: [
                "ByteText", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "Consensus",
                "ConsensusTypes", "Monitor", "MonitorServices",
            ], path: "Sources/Monitor/StatusPage",
            resources: [.embedInCode("Resources/page.html")]),
        .target(
            name: "WebPort", dependencies: ["SystemSupport", nio, nioConcurrency, nioHTTP1, nioPosix],
            path: "Sources/System/WebPort"),
        .target(
            name: "ClusterWatch",
            dependencies: [
                "ByteText", "CTLS", "CephAuth", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement",
                "ClusterArchive", "Monitor", "MonitorServices", "MonitorStore", "StatusPage", "StoreContents",
                "StoreHistory", "StoreModel", "SystemSupport", "ToolAdvice", "WebPort", nio, nioConcurrency,
                nioHTTP1, nioPosix,
            ], path: "Sources/Operations/ClusterWatch"),
        .target(
            name: "ClusterPlan",
            dependencies: [
                "ByteText", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephPlacement",
                "CephTypes", "ConsensusTypes", "Monitor", "MonitorServices", "StoreContents", "StoreHistory",
                "StoreModel", "SystemSupport", "ToolAdvice", nio, system,
            ], path: "Sources/Operations/ClusterPlan"),
        .target(
            name: "ClusterClient",
            dependencies: [
                "CephAuth", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages",
                "CephPlacement", "ClusterArchive", "Messenger", "MonitorStore", "SystemSupport", "ToolAdvice",
                nio, nioPosix, system,
            ], path: "Sources/Operations/ClusterClient"),
        .target(
            name: "ClusterDoctor",
            dependencies: [
                "ByteText", "CephAuth", "CephCluster", "CephCommon", "CephEncoding", "CephMessages",
                "ClusterClient", "ClusterRecovery", "ConsensusTypes", "DatabaseReader", "Messenger",
                "MonitorStore", "StoreCheck", "StoreContents", "StoreEditing", "SystemSupport", "ToolAdvice",
                nio, nioPosix,
            ], path: "Sources/Operations/ClusterDoctor"),
        .target(
            name: "ClusterReaders",
            dependencies: [
                "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages", "CephPlacement",
                "ClusterArchive", "ClusterClient", "ClusterPlan", "ClusterWatch", "Consensus",
                "ConsensusTypes", "Messenger", "Monitor", "MonitorServices", "MonitorStore", "StoreHistory",
                "SystemSupport", nio, nioPosix,
            ], path: "Sources/Operations/ClusterReaders"),
        .target(
            name: "MonitorSimulation",
            dependencies: [
                "ByteText", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages",
                "CephPlacement", "Consensus", "ConsensusTypes", "Monitor", "MonitorServices", "SeededRandom",
                "StoreModel", heap, nio,
            ], path: "Sources/Monitor/MonitorSimulation",
            resources: [.embedInCode("Resources/trace.html")],
            swiftSettings: optimizedInDebug),
        .target(
            name: "Messenger",
            dependencies: [
                "ByteText", "CCompression", "CLinux", "COpenSSL", "CephAuth", "CephCluster", "CephCommon",
                "CephEncoding", "CephMessages", "SystemSupport", nio, nioConcurrency, nioPosix, system,
            ], path: "Sources/Ceph/Messenger", swiftSettings: memorySafe + uncheckedExclusivity),
        .target(
            name: "CephInstallation",
            dependencies: ["ByteText", "CephCommon", "CephEncoding", "SystemSupport", nioConcurrency],
            path: "Sources/Monitor/CephInstallation"),
        .target(
            name: "ClusterRecovery",
            dependencies: [
                "ByteText", "CephAuth", "CephCluster", "CephCommon", "CephEncoding", "CephInstallation",
                "CephPlacement", "CephTypes", "ClusterArchive", "ClusterFounding", "DatabaseReader",
                "Messenger", "Monitor", "MonitorStore", "StoreCheck", "StoreContents", "StoreEditing",
                "StoreHistory", "StoreUndelete", "SystemSupport", "ToolAdvice", nio, nioPosix,
            ], path: "Sources/Operations/ClusterRecovery"),
        .target(
            name: "StoreGrowth",
            dependencies: [
                "ByteText", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "ConsensusTypes",
                "Monitor", "MonitorServices", "MonitorStore", "StoreContents", "StoreModel", "ToolAdvice",
                nio,
            ], path: "Sources/Operations/StoreGrowth"),
        .target(
            name: "MonitorDaemon",
            dependencies: [
                "BuildIdentity", "ByteText", "CCompression", "CCrashReport", "CephAuth", "CephCluster",
                "CephCommands", "CephCommon", "CephEncoding", "CephInstallation", "CephMessages",
                "CephPlacement", "ClusterFounding", "Consensus", "ConsensusTypes", "DatabaseReader",
                "Messenger", "Monitor", "MonitorServices", "MonitorStore", "StatusPage", "StoreCheck",
                "SystemSupport", "ToolAdvice", "WebPort", deque, heap, nio, nioConcurrency, nioHTTP1,
                nioPosix, system,
            ], path: "Sources/Monitor/MonitorDaemon"),
        .executableTarget(
            name: "swift-ceph-mon", dependencies: ["CTCMalloc", "MonitorDaemon", "SystemSupport"],
            path: "Sources/Programs/swift-ceph-mon"),
        .executableTarget(
            name: "monbench",
            dependencies: [
                "BuildIdentity", "ByteText", "CTCMalloc", "CephCluster", "CephCommands", "CephCommon",
                "CephEncoding", "CephMessages", "CephPlacement", "CephTypes", "ConsensusTypes",
                "DatabaseReader", "Messenger", "Monitor", "MonitorDaemon", "MonitorServices", "MonitorStore",
                "SeededRandom", "SystemSupport", argumentParser, histogram, nio, nioConcurrency, nioPosix,
            ], path: "Sources/Programs/monbench"),
        .executableTarget(
            name: "monctl",
            dependencies: [
                "BuildIdentity", "ByteText", "CLinux", "CephCluster", "CephCommands", "CephCommon",
                "CephEncoding", "CephMessages", "ClusterArchive", "ClusterClient", "ClusterDoctor",
                "ClusterPlan", "ClusterReaders", "ClusterWatch", "Messenger", "Monitor", "MonitorDaemon",
                "MonitorServices", "MonitorStore", "StoreContents", "StoreHistory", "SystemSupport",
                "WebPort", argumentParser, nio, nioPosix, system,
            ], path: "Sources/Programs/monctl"),
        .executableTarget(
            name: "monsim",
            dependencies: [
                "BuildIdentity", "CTCMalloc", "MonitorSimulation", argumentParser,
            ],
            path: "Sources/Programs/monsim"),
        .executableTarget(
            name: "monstore-tool",
            dependencies: [
                "BuildIdentity", "ByteText", "CLinux", "CephCluster", "CephCommands", "CephCommon",
                "CephEncoding", "CephPlacement", "CephTypes", "ClusterArchive", "ClusterFounding",
                "ClusterPlan", "ClusterRecovery", "ClusterWatch", "Consensus", "ConsensusTypes",
                "DatabaseReader", "Messenger", "Monitor", "MonitorServices", "MonitorStore", "SeededRandom",
                "StatusPage", "StoreBlame", "StoreCheck", "StoreCompaction", "StoreContents", "StoreEditing",
                "StoreGrowth", "StoreHistory", "StoreUndelete", "SystemSupport", "ToolAdvice", "WebPort",
                argumentParser, nio, system,
            ], path: "Sources/Programs/monstore-tool"),
        .target(name: "CountedMalloc", path: "tools/dev/counted-malloc"),
        .executableTarget(
            name: "monfuzz",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "CephTypes", "CountedMalloc",
                "MonitorHarness", "MonitorStore", "SeededRandom", "StoreCheck", argumentParser, nio,
            ], path: "tools/dev/monfuzz"),
        .executableTarget(
            name: "monfaults", dependencies: ["SeededRandom", "TestSupport", argumentParser],
            path: "tools/dev/monfaults"),
        .executableTarget(
            name: "mapbench",
            dependencies: [
                "CTCMalloc", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages",
                "CephPlacement", "ClusterArchive", "ClusterPlan", "Consensus", "ConsensusTypes", "Monitor",
                "MonitorHarness", "MonitorServices", "MonitorStore", "SeededRandom", "TestClusters",
                argumentParser, nio,
            ], path: "tools/bench/mapbench"),

        .testTarget(name: "TidyTests", dependencies: ["TestSupport"], path: "Tests/Unit/TidyTests"),
        .target(
            name: "OriginalLevelDB",
            dependencies: ["CLevelDB", "DatabaseReader", "LevelDBWriter", "SeededRandom", "TestSupport"],
            path: "Tests/Support/OriginalLevelDB"),
        .target(name: "TestSupport", path: "Tests/Support/TestSupport"),
        .target(
            name: "TestClusters",
            dependencies: [
                "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages", "CephPlacement",
                "Consensus", "ConsensusTypes", "MonitorServices", "MonitorStore", "StoreModel", "TestSupport",
                nio,
            ], path: "Tests/Support/TestClusters"),
        .target(
            name: "MonitorHarness",
            dependencies: [
                "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages", "CephPlacement",
                "CephTypes", "Consensus", "ConsensusTypes", "DatabaseReader", "Monitor", "MonitorServices",
                "MonitorStore", "SeededRandom", "StoreCheck", "SystemSupport", "TestClusters", nio,
            ], path: "Tests/Support/MonitorHarness"),
        .target(
            name: "DamagedStores",
            dependencies: [
                "CRocksDB", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "MonitorStore",
                "StoreCheck", "TestSupport", nio,
            ], path: "Tests/Support/DamagedStores"),
        .testTarget(
            name: "ByteTextTests", dependencies: ["ByteText", "SeededRandom", "TestSupport"],
            path: "Tests/Unit/ByteTextTests"),
        .testTarget(
            name: "SystemSupportTests", dependencies: ["SystemSupport", "TestSupport", system],
            path: "Tests/Unit/SystemSupportTests"),
        .testTarget(
            name: "CephEncodingTests", dependencies: ["CephEncoding", "SeededRandom", "TestSupport", nio],
            path: "Tests/Unit/CephEncodingTests"),
        .testTarget(
            name: "CephTypesTests",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "CephTypes", "SeededRandom",
                "TestSupport", nio,
            ],
            path: "Tests/Unit/CephTypesTests"),
        .testTarget(
            name: "DatabaseReaderTests",
            dependencies: ["CLevelDB", "CRocksDB", "DatabaseReader", "SeededRandom", "TestSupport"],
            path: "Tests/Unit/DatabaseReaderTests"),
        .testTarget(
            name: "MonitorStoreTests",
            dependencies: [
                "CephCommon", "CephEncoding", "CephPlacement", "CephTypes", "DatabaseReader", "MonitorStore",
                "SeededRandom", "StoreModel", "SystemSupport", "TestSupport", nio, system,
            ], path: "Tests/Unit/MonitorStoreTests"),
        .testTarget(
            name: "ClusterFoundingTests", dependencies: ["CephCluster", "CephEncoding", "ClusterFounding"],
            path: "Tests/Unit/ClusterFoundingTests"),
        .testTarget(
            name: "StoreCheckTests",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "DamagedStores", "MonitorStore", "SeededRandom",
                "StoreCheck", "StoreContents", "TestSupport", nio,
            ], path: "Tests/Unit/StoreCheckTests"),
        .testTarget(
            name: "StoreHistoryTests",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "DamagedStores", "MonitorStore",
                "SeededRandom", "StoreBlame", "StoreContents", "StoreHistory", "TestSupport", nio,
            ], path: "Tests/Unit/StoreHistoryTests"),
        .testTarget(
            name: "StoreUndeleteTests",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "DamagedStores", "MonitorStore",
                "StoreContents", "StoreUndelete", "TestSupport", nio,
            ], path: "Tests/Unit/StoreUndeleteTests"),
        .testTarget(
            name: "StoreGrowthTests",
            dependencies: [
                "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages", "CephPlacement",
                "Consensus", "ConsensusTypes", "Monitor", "MonitorHarness", "MonitorServices", "MonitorStore",
                "StoreGrowth", "TestClusters", "ToolAdvice", nio,
            ], path: "Tests/Unit/StoreGrowthTests"),
        .testTarget(
            name: "MonbenchTests",
            dependencies: ["MonitorDaemon", "MonitorStore", "TestSupport", "monbench", nio],
            path: "Tests/Integration/MonbenchTests"),
        .testTarget(
            name: "ClusterRecoveryTests",
            dependencies: [
                "ByteText", "CLevelDB", "CephAuth", "CephCluster", "CephCommands", "CephCommon",
                "CephEncoding", "CephMessages", "CephPlacement", "ClusterRecovery", "Consensus",
                "ConsensusTypes", "DamagedStores", "Monitor", "MonitorHarness", "MonitorServices",
                "MonitorStore", "SeededRandom", "StoreCheck", "StoreContents", "StoreEditing",
                "StoreUndelete", "TestClusters", "TestSupport", "ToolAdvice", nio,
            ], path: "Tests/Unit/ClusterRecoveryTests"),
        .testTarget(
            name: "ClusterArchiveTests",
            dependencies: [
                "CephEncoding", "CephTypes", "ClusterArchive", "MonitorStore", "SeededRandom", "StoreCheck",
                "StoreContents", "TestSupport", nio,
            ], path: "Tests/Unit/ClusterArchiveTests"),
        .testTarget(
            name: "LevelDBWriterTests",
            dependencies: [
                "DatabaseReader", "LevelDBWriter", "MonitorStore", "OriginalLevelDB", "SeededRandom",
                "SystemSupport", "TestSupport", system,
            ], path: "Tests/Unit/LevelDBWriterTests"),
        .testTarget(
            name: "MonstoreToolTests",
            dependencies: [
                "CRocksDB", "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "ClusterArchive",
                "DamagedStores", "DatabaseReader", "LevelDBWriter", "MonitorStore", "OriginalLevelDB",
                "SeededRandom", "SystemSupport", "TestSupport", "ToolAdvice", "monctl", "monstore-tool",
                argumentParser, nio,
            ], path: "Tests/Integration/MonstoreToolTests"),
        .testTarget(
            name: "CephMessagesTests",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephMessages", "CephPlacement", "SeededRandom",
                "TestSupport", nio,
            ],
            path: "Tests/Unit/CephMessagesTests"),
        .testTarget(
            name: "CephAuthTests",
            dependencies: ["CephAuth", "CephCluster", "CephEncoding", "SeededRandom", "TestSupport", nio],
            path: "Tests/Unit/CephAuthTests"),
        .testTarget(
            name: "ConsensusTests",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephMessages", "Consensus", "ConsensusTypes",
                "StoreModel", nio, system,
            ], path: "Tests/Unit/ConsensusTests"),
        .testTarget(
            name: "MonitorServicesTests",
            dependencies: [
                "CephAuth", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages",
                "CephPlacement", "Consensus", "ConsensusTypes", "MonitorServices", "MonitorStore",
                "SeededRandom", "TestClusters", "TestSupport", nio,
            ], path: "Tests/Unit/MonitorServicesTests"),
        .testTarget(
            name: "MonitorTests",
            dependencies: [
                "CephAuth", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephMessages",
                "CephPlacement", "CephTypes", "ClusterRecovery", "Consensus", "ConsensusTypes", "Monitor",
                "MonitorHarness", "MonitorServices", "MonitorStore", "SeededRandom", "StoreBlame",
                "StoreCheck", "StoreHistory", "StoreModel", "TestClusters", "TestSupport", nio,
            ], path: "Tests/Unit/MonitorTests"),
        .testTarget(
            name: "MonitorSimulationTests",
            dependencies: [
                "CephCommon", "CephEncoding", "CephMessages", "Consensus", "ConsensusTypes", "Monitor",
                "MonitorSimulation", "MonitorStore", "TestSupport", nio,
            ], path: "Tests/Simulation/MonitorSimulationTests",
            exclude: ["Scripts"]),
        .testTarget(
            name: "MessengerTests",
            dependencies: [
                "CephAuth", "CephCluster", "CephCommon", "CephEncoding", "CephMessages", "Messenger",
                "SeededRandom", "TestSupport", nio, nioConcurrency, nioEmbedded, nioPosix,
            ], path: "Tests/Unit/MessengerTests"),
        .testTarget(
            name: "MonitorDaemonTests",
            dependencies: [
                "CCompression", "CephCluster", "CephCommands", "CephCommon", "CephEncoding",
                "CephInstallation", "CephMessages", "Consensus", "ConsensusTypes", "DatabaseReader",
                "Messenger", "Monitor", "MonitorDaemon", "MonitorServices", "MonitorStore", "StoreCheck",
                "SystemSupport", "TestSupport", "WebPort", nio, nioConcurrency, nioEmbedded, nioPosix,
            ], path: "Tests/Unit/MonitorDaemonTests"),
        .testTarget(
            name: "ClusterWatchTests",
            dependencies: [
                "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "ClusterArchive", "ClusterWatch",
                "Monitor", "MonitorHarness", "MonitorStore", "StatusPage", "StoreBlame", "StoreContents",
                "StoreHistory", "TestClusters", "TestSupport", "WebPort", nio, nioConcurrency, nioHTTP1,
                nioPosix,
            ], path: "Tests/Unit/ClusterWatchTests"),
        .testTarget(
            name: "ClusterPlanTests",
            dependencies: [
                "ByteText", "CephCluster", "CephCommands", "CephCommon", "CephEncoding", "CephPlacement",
                "ClusterPlan", "Monitor", "MonitorServices", "MonitorStore", "SeededRandom", "StoreContents",
                "StoreHistory", "StoreUndelete", "TestSupport", nio,
            ], path: "Tests/Unit/ClusterPlanTests"),
        .testTarget(
            name: "ClusterDoctorTests",
            dependencies: [
                "CephCluster", "CephEncoding", "ClusterDoctor", "ConsensusTypes", "Messenger", "TestSupport",
            ], path: "Tests/Unit/ClusterDoctorTests"),
        .testTarget(
            name: "ClusterClientTests",
            dependencies: ["CephCluster", "CephCommands", "CephEncoding", "CephPlacement", "ClusterClient"],
            path: "Tests/Unit/ClusterClientTests"),
        .testTarget(
            name: "DocumentationTests",
            dependencies: [
                "CephCluster", "CephCommon", "CephEncoding", "CephPlacement", "CephTypes", "DatabaseReader",
                "LevelDBWriter", "MonitorStore", "StoreEditing", "TestSupport", "monbench", "monctl",
                "monfuzz", "monsim", "monstore-tool", "swift-ceph-mon", nio,
            ], path: "Tests/Integration/DocumentationTests"),
        .testTarget(
            name: "ReplacementTests", dependencies: ["TestSupport"],
            path: "Tests/Integration/ReplacementTests"),
        .testTarget(
            name: "InteropTests",
            dependencies: [
                "BuildIdentity", "CephAuth", "CephCluster", "CephCommands", "CephCommon", "CephEncoding",
                "CephMessages", "CephPlacement", "ClusterArchive", "Consensus", "DamagedStores",
                "DatabaseReader", "Messenger", "Monitor", "MonitorHarness", "MonitorServices", "MonitorStore",
                "SeededRandom", "TestSupport", "monbench", "monctl", "monsim", "monstore-tool",
                "swift-ceph-mon", argumentParser, nio, nioConcurrency, nioPosix,
            ], path: "Tests/Integration/InteropTests"),
    ],
    swiftLanguageModes: [.v6],
    cxxLanguageStandard: .cxx17
)

// A file sees only the members of the modules that it imports, so its imports show what it depends on.
for target in package.targets where ![.system, .plugin].contains(target.type) {
    target.swiftSettings = (target.swiftSettings ?? []) + [.enableUpcomingFeature("MemberImportVisibility")]
}
