/// This host has monitors of several cephadm clusters, and only the operator can choose among them.
package struct UnchosenCluster: Error {
    package let dataDirectories: [String]
}
