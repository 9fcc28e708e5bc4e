import TestClusters

typealias TestEnvironment = SteppedEnvironment
typealias OSDCluster = BootedOSDs<StubMonitor>
typealias FileSystemCluster = FileSystemDaemons<StubMonitor>
typealias RecordedAnswers = RecordedCommands<StubMonitor>
typealias OSDMapCluster = RecordedOSDMaps<StubMonitor>
