import CephAuth
import CephCluster
import MonitorStore

extension MonitorOptions {
    /// The options that are set in any source and change ceph-mon, but not swift-ceph-mon.
    var withoutEffect: [String] {
        var names = namesSet.filter {
            isSet($0) && ConfigOptionTable.option(named: $0)?.isUnusedByMonitor == true
        }
        names += StoreOptions(self).rocksdb.settingsWithoutEffect.map { "mon_rocksdb_options (\($0))" }
        return names.sorted() + unsupported
    }

    /// The settings with which some peers could not connect: transports other than TCP, and Kerberos.
    var unsupported: [String] {
        let transport: StringOption = string(.ms_public_type).isEmpty ? .ms_type : .ms_public_type
        var names = ["rdma", "dpdk"].contains { string(transport).contains($0) } ? [transport] : []
        names += [StringOption.auth_cluster_required, .auth_service_required].filter {
            AuthPolicy.methods(parsing: string($0)).unknown.contains("gss")
        }
        return names.map { "\($0) = \(string($0))" }
    }

    /// A warning if `auth_supported` is set at a version of Ceph that no longer has it.
    var removedAuthOptionWarning: String? {
        guard isSet(.auth_supported), table.option(named: "auth_supported") == nil else { return nil }
        return "ignoring auth_supported, which was removed in 19.2.6 and 20.2.4; use auth_cluster_required, "
            + "auth_service_required and auth_client_required"
    }
}
