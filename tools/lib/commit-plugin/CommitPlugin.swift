import Foundation
import PackagePlugin

/// Generates `sourceCommit` in every build.
///
/// SwiftPM caches the manifest, and runs prebuild commands only when it plans a build again, so both would keep an old commit.
/// This command touches its own input, which makes the next build repeat it.
@main struct CommitPlugin: BuildToolPlugin {
    func createBuildCommands(context: PluginContext, target: Target) throws -> [Command] {
        let script = context.package.directoryURL.appending(path: "tools/lib/commit")
        let source = context.pluginWorkDirectoryURL.appending(path: "SourceCommit.swift")
        let stamp = context.pluginWorkDirectoryURL.appending(path: "stamp")
        try Data().write(to: stamp)
        return [
            .buildCommand(
                displayName: "Identifying the commit", executable: URL(filePath: "/bin/sh"),
                arguments: ["-c", #"sh "$0" "$1" && touch "$2""#, script.path, source.path, stamp.path],
                inputFiles: [stamp], outputFiles: [source])
        ]
    }
}
