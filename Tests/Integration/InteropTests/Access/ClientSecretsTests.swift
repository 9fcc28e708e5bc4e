import Foundation
import TestSupport
import Testing

/// What `monctl` lets an observer see. Each test is a script on a host of its own, with one monitor.
@Suite(.tier(.ceph), .enabled(if: NetworkLab.isPossible, "namespaces need root"))
struct ClientSecretsTests {
    private static let setup = #"""
        cd "$0"; PATH=$1:$PATH; scripts=$2; export CEPH_CONF=$PWD/ceph.conf
        ip link set lo up
        printf '%s\n' '[global]' 'fsid = 6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11' 'mon_host = 127.0.0.1' "keyring = $PWD/keyring" \
            "mon_data = $PWD/ceph-a" "run_dir = $PWD" "log_file = $PWD/log" 'mon_cluster_log_to_file = false' > ceph.conf
        swift-ceph-mon --generate-keyring keyring
        start() { swift-ceph-mon -i a --mkfs; swift-ceph-mon -i a; monctl config-key set disk OPEN-SESAME; }
        within() { for _ in {1..300}; do "$@" && return; sleep 0.2; done; false; }
        tap() { python3 "$scripts/tap.py" traffic "$@"; }
        was_secret() { test -s traffic && test "$(grep -ac SESAME traffic)" = 0; }
        refused() { if "$@" 2> errors; then false; else grep -e --allow-unencrypted errors; fi; }
        v1='-m v1:127.0.0.1:6789'
        set -x
        """#

    private func expectSuccess(_ script: String) throws {
        let directory = try TemporaryDirectory()
        let programs = URL(filePath: OwnCluster.executable).deletingLastPathComponent().path
        let isolated = ["--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
        let shell = ["bash", "-ec", "\(Self.setup)\n\(script)", directory.path, programs, Repository.scripts]
        let result = try Program.run("unshare", isolated + shell, limit: 300)
        #expect(result.status == 0, "\(result.errorText.suffix(1500))")
        withExtendedLifetime(directory) {}
    }

    @Test(arguments: ["$v1", "--ms-mon-cluster-mode=crc"])
    func `a backup is encrypted whatever the local configuration says`(options: String) throws {
        try expectSuccess(
            """
            start
            tap monctl \(options) backup --to backup
            monstore-tool backup ask config-key get disk | grep SESAME
            was_secret
            """)
    }

    @Test func `an archive is encrypted on the network although mon_host has only msgr v1`() throws {
        try expectSuccess(
            """
            start
            export -f within
            tap bash -c "monctl $v1 follow archive 2> messages & within grep -q copied messages"
            monstore-tool archive ask config-key get disk | grep SESAME
            was_secret
            """)
    }

    @Test(arguments: ["ms_mon_cluster_mode=crc", "auth_{cluster,service,client}_required=none"])
    func `monitors that do not encrypt provide a backup only on request`(settings: String) throws {
        try expectSuccess(
            #"""
            printf '%s\n' \#(settings) >> ceph.conf
            start
            refused tap monctl backup --to backup
            was_secret
            monctl backup --to backup --allow-unencrypted
            """#)
    }

    @Test func `a blocked v2 port is named, and msgr v1 replaces it only on request`() throws {
        try expectSuccess(
            """
            start
            ip rule add pref 10 lookup local; ip rule del pref 0
            ip rule add pref 5 ipproto tcp dport 3300 prohibit
            refused tap monctl $v1 --timeout 8 config-key get disk
            grep v2:127.0.0.1:3300 errors
            refused tap monctl $v1 backup --to backup
            was_secret
            monctl $v1 config-key get disk --allow-unencrypted | grep SESAME
            monctl $v1 --allow-unencrypted backup --to backup
            """)
    }

    @Test func `a webhook's URL comes from a file, and no error repeats it`() throws {
        try expectSuccess(
            """
            start
            echo htps://127.0.0.1/SESAME > url
            if monctl follow archive --webhook-file url 2> errors; then false; fi
            grep 'needs one URL' errors
            test "$(grep -c SESAME errors)" = 0
            echo http://127.0.0.1:8080/SESAME > url
            python3 "$scripts/manual-host/webhook.py" > alerts &
            monctl config set mon mon_allow_pool_delete true
            monctl osd pool create rbd 1
            monctl follow archive --webhook-file url &
            within test -s archive/alerts.json
            monctl osd pool rm rbd rbd --yes-i-really-really-mean-it
            within grep '^/SESAME .*pool_removed' alerts
            """)
    }

    @Test func `monitors without a v2 address provide a backup over msgr v1`() throws {
        try expectSuccess(
            """
            sed -i 's/^mon_host.*/mon_host = v1:127.0.0.1:6789/' ceph.conf
            start
            monctl backup --to backup
            """)
    }
}
