import Monitor
import MonitorHarness
import TestClusters

typealias TestEnvironment = SteppedEnvironment
typealias OSDCluster = BootedOSDs<Monitor>
typealias FileSystemCluster = FileSystemDaemons<Monitor>
typealias RecordedAnswers = RecordedCommands<Monitor>
typealias OSDMapCluster = RecordedOSDMaps<Monitor>
