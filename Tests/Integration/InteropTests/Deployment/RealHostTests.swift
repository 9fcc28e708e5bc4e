import Foundation
import TestSupport
import Testing

/// The files, users and arguments that hosts and orchestrators give the programs. Each test is a script on a host of its own.
@Suite(.tier(.ceph), .enabled(if: NetworkLab.isPossible, "namespaces need root"))
struct RealHostTests {
    private static let setup = #"""
        cd "$0"; chmod 777 .; mkdir bin; PATH=$PWD/bin:$1:$PATH; export CEPH_CONF=$PWD/ceph.conf
        ip link set lo up
        printf '%s\n' '[global]' 'fsid = 6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11' 'mon_host = 127.0.0.1' "keyring = $PWD/keyring" \
            "mon_data = $PWD/\$cluster-a" "run_dir = $PWD" "log_file = $PWD/log" "pid_file = $PWD/pid" \
            'mon_cluster_log_to_file = false' > ceph.conf
        swift-ceph-mon --generate-keyring keyring
        ln -s "$1/swift-ceph-mon" bin
        mon() { PATH=$PWD/bin bin/swift-ceph-mon -i a "$@"; }
        within() { for _ in {1..150}; do "$@" && return; sleep 0.2; done; false; }
        restart() { pid=$(< pid); kill $pid; within test ! -e /proc/$pid; mon; }
        install_client() { printf 'CEPH_GIT_NICE_VER = "%s"\nCEPH_RELEASE = "%s"\n' $1 ${1%%.*} > bin/ceph; }
        install_mon() { printf '#!/bin/sh\n%s\n' "$1" > bin/ceph-mon; chmod +x bin/ceph-mon; }
        names=([18]=reef squid tentacle)
        install_ceph() { install_client $1; install_mon "echo 'ceph version $1 (0) ${names[${1%%.*}]} (stable)'"; }
        logs() { monctl log last 100 | grep "$1"; }
        set -x
        """#

    func expectSuccess(_ script: String) throws {
        let directory = try TemporaryDirectory()
        let programs = URL(filePath: OwnCluster.executable).deletingLastPathComponent().path
        let isolated = ["--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
        let result = try Program.run(
            "unshare", isolated + ["bash", "-ec", "\(Self.setup)\n\(script)", directory.path, programs],
            limit: 180)
        #expect(result.status == 0, "\(result.errorText.suffix(1500))")
        withExtendedLifetime(directory) {}
    }

    @Test func `an empty cluster name means the default`() throws {
        try expectSuccess("mon --mkfs; mon --cluster ''; monctl fsid")
    }

    @Test func `the configuration and the key file are read before privileges are dropped`() throws {
        try expectSuccess(
            """
            awk '$1 == "key" { print $3; exit }' keyring > secret; mv keyring kept; chmod 600 secret ceph.conf
            mon --mkfs --keyfile secret --setuser nobody
            mon --setuser nobody
            monctl -n mon. -k kept fsid
            """)
    }

    @Test(arguments: ["19.2.3", "20.2.3"])
    func `a newer image completes an upgrade, and keeps the old keys valid`(version: String) throws {
        try expectSuccess(
            """
            install_ceph \(version); mon --mkfs; mon
            monctl auth get-or-create client.old mon 'allow r' -o old
            install_ceph 20.2.4; restart
            within monctl mon set auth_preferred_cipher aes256k
            monctl osd require-osd-release tentacle --yes-i-really-mean-it
            monctl -n client.old -k old fsid
            """)
    }

    @Test func `a cluster for older OSDs keeps their release on a host with a newer Ceph`() throws {
        try expectSuccess(
            """
            install_ceph 20.2.4; mon --mkfs --release reef; mon
            monctl osd dump | grep 'require_osd_release reef'
            restart; monctl osd set noout; monctl mon dump | grep '(reef)'
            echo tentacld > ceph-a/declined_release
            restart; monctl osd unset noout; monctl mon dump | grep '(reef)'
            monctl config-key get swift-ceph-mon/declined_release | grep tentacle
            rm ceph-a/declined_release
            restart; monctl osd set noout; monctl mon dump | grep '(reef)'
            """)
    }

    @Test func `the release follows the host's ceph-mon, and a rise is predicted and logged`() throws {
        try expectSuccess(
            """
            install_ceph 18.2.7; mon --mkfs; mon; monctl osd set noout
            install_ceph 20.2.4
            for script in 'echo "ceph version 18.2.7 (0) reef (stable)"' 'exit 127'; do
                install_mon "$script"
                mon --check | grep 'release: ok: stays at reef'
                restart; monctl osd set noin; monctl osd unset noin; monctl mon dump | grep '(reef)'
            done
            within logs "mon.a .*holds min_mon_release at reef: '/.*bin/ceph-mon --version' names no known release"
            install_mon 'echo "ceph version 20.2.4 (0) tentacle (stable)"'
            mon --check | grep 'release: warning: .* from reef to tentacle'
            restart; within logs 'min_mon_release from reef to tentacle'
            """)
    }

    @Test func `a newer client raises no release, and the log says what would`() throws {
        try expectSuccess(
            """
            install_ceph 18.2.7; mon --mkfs; mon; monctl osd set noout
            rm bin/ceph-mon; install_client 20.2.4
            mon --check | grep 'way back: not checked'
            restart; within logs 'no ceph-mon is installed there.*install the new ceph-mon package'
            if logs 'feature set'; then false; fi
            monctl mon dump | grep '(reef)'
            monctl mon feature set tentacle --yes-i-really-mean-it
            within sh -c 'monctl mon dump | grep "(tentacle)"'
            """)
    }

    /// `bin/hostname` stands in for the container's name and addresses.
    @Test func `a container never settles on a loopback address, and shares no volume`() throws {
        try expectSuccess(
            #"""
            export DATA=$PWD KEYRING=$PWD/keyring; rm ceph.conf; scripts=\#(Repository.root.path)/deploy/container
            printf '#!/bin/sh\ncase $1 in -i) cat %s/named ;; -I) cat %s/present ;; esac\n' $PWD $PWD > bin/hostname
            chmod +x bin/hostname
            run() { echo $1 > named; echo $2 > present; rm -f out; $scripts/entrypoint &> out & within grep -q 'is new leader' out; }
            run 127.0.1.1 10.9.0.4
            if $scripts/healthcheck; then false; fi
            kill $!; wait; ip address add 10.9.0.4/32 dev lo
            run 10.9.0.4 10.9.0.4; within $scripts/healthcheck
            cp ceph.conf before
            MON_ADDR=10.9.0.5 $scripts/entrypoint 2>&1 | grep 'another container'; cmp before ceph.conf
            MON_HOST=a=10.9.0.5 $scripts/entrypoint 2>&1 | grep 'another container'; cmp before ceph.conf
            kill $!; wait; ip address del 10.9.0.4/32 dev lo
            run 127.0.1.1 ''
            if $scripts/healthcheck; then false; fi
            ip address add 10.9.0.4/32 dev lo; echo 10.9.0.4 > present
            within $scripts/healthcheck; monctl -m 10.9.0.4 fsid
            """#)
    }

    @Test func `the archive continues with a rotated key`() throws {
        try expectSuccess(
            """
            mon --mkfs; mon
            cp ceph-a/keyring follower
            monctl -k follower follow archive &
            within monstore-tool archive ask fsid
            monctl auth rotate mon. | tee follower > ceph-a/keyring
            restart; monctl config-key set after rotation
            within monstore-tool archive ask config-key get after
            """)
    }

    @Test func `monctl needs no keyring without cephx, and only warns about an outdated value`() throws {
        try expectSuccess(
            #"""
            rm keyring; printf '%s\n' auth_{cluster,service}_required=none >> ceph.conf
            mon --mkfs; mon; monctl fsid
            echo 'osd_scrub_end_hour = 24' >> ceph.conf
            monctl fsid 2> errors; grep osd_scrub_end_hour errors
            """#)
    }

    @Test func `monctl takes a key and a monitor's section from the file, and names a missing keyring`()
        throws
    {
        try expectSuccess(
            #"""
            mon --mkfs; mon
            printf '[mon.a]\nmon addr = 127.0.0.1\n[client]\nkeyring = missing\n' > other.conf
            monctl -c other.conf fsid 2>&1 | grep 'no keyring found'
            echo "key = $(monctl auth get-key client.admin)" >> other.conf
            monctl -c other.conf fsid
            """#)
    }
}
