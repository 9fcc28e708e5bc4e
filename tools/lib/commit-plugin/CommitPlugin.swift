import Foundation
import PackagePlugin

/// Generates `sourceCommit` before every build. The manifest cannot supply it, because SwiftPM caches manifests.
@main struct CommitPlugin: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: Target) -> [Command] {
        let script = context.package.directoryURL.appending(path: "tools/lib/commit")
        let directory = context.pluginWorkDirectoryURL
        return [
            .prebuildCommand(
                displayName: "Identifying the commit", executable: URL(filePath: "/bin/sh"),
                arguments: [script.path, directory.appending(path: "SourceCommit.swift").path],
                environment: ProcessInfo.processInfo.environment, outputFilesDirectory: directory)
        ]
    }
}
