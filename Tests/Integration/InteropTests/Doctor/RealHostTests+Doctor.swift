import Testing

/// `monctl doctor` on a host with one monitor.
extension RealHostTests {
    @Test func `doctor names a file system that has turned read-only after an error`() throws {
        try expectSuccess(
            """
            truncate -s 200M disk; mkfs.ext4 -q disk; mkdir ceph-a; mount -o loop,errors=remount-ro disk ceph-a
            rmdir ceph-a/lost+found; mon --mkfs; mount -o remount,abort ceph-a
            mon --check | grep 'files: FAILED: .*read-only'
            monctl doctor | grep -A3 'read-only' | grep 'reset-failed'
            """)
    }

    @Test func `doctor finds no fault only if the client works`() throws {
        try expectSuccess(
            #"""
            mon --mkfs; mon; monctl fsid
            for _ in 1 2 3; do CEPH_ARGS='--format plain' monctl doctor > said && grep -x 'No fault found.' said && break; done
            grep -x 'No fault found.' said
            monctl doctor -k missing | grep 'the key of client.admin was not found'
            { cat ceph.conf; echo 'ms_type = async+rdma'; } > rdma.conf
            monctl -c rdma.conf doctor | grep "'ceph status' \(fails\|gave no reply\)"
            PATH=$1 monctl doctor | grep "^The monitors are fine.*no 'ceph' command"
            printf %s "$(< ceph.conf)" > unterminated.conf
            monctl -c unterminated.conf doctor | grep "Ceph's programs reject"
            printf '[global]\nmon_host = v1:127.0.0.1\nkeyring = keyring\n' > v1.conf
            nft 'table ip wall { chain in { type filter hook input priority 0; tcp dport 3300 drop; }; }'
            monctl -c v1.conf doctor > said || true
            grep 'do not reply: v2:127.0.0.1:3300' said; grep 'mon_host has no msgr v2' said
            """#)
    }

    @Test func `doctor tries both ports of a plain address, and only the first of a vector`() throws {
        try expectSuccess(
            """
            mon --mkfs --mon-host v1:127.0.0.1:6789; mon; monctl fsid
            PATH=$1 monctl doctor | grep "monctl's own client works"
            monctl -m '[v2:127.0.0.1:3300,v1:127.0.0.1:6789]' doctor -f json | grep '"client":"fails"'
            """)
    }

    @Test func `doctor exits with 0 only after a login has worked`() throws {
        try expectSuccess(
            """
            mon --mkfs; mon; monctl fsid
            status=0; PATH=$1 monctl doctor -k missing > said || status=$?
            test $status = 3; grep 'client was not tested' said
            printf '#!/bin/sh\\nexec sleep 30\\n' > bin/ceph; chmod +x bin/ceph
            status=0; monctl doctor > said || status=$?
            test $status = 3; grep "evidence: 'ceph status' gave no reply" said
            """)
    }

    @Test(arguments: ["osd 'allow *'", "mon 'allow command version'"])
    func `doctor names lost capabilities, and its command restores them`(caps: String) throws {
        try expectSuccess(
            """
            mon --mkfs; mon; monctl -n mon. auth caps client.admin \(caps)
            if monctl doctor > said; then false; fi
            grep 'Most likely cause: client.admin lacks the capabilities' said
            eval "$(grep -o 'ceph -n mon\\..*' said)"
            monctl status
            """)
    }

    @Test func `doctor blames no client for a single monitor that listens elsewhere`() throws {
        try expectSuccess(
            """
            mon --mkfs; mon --public-bind-addr 127.0.0.2; within monctl daemon mon.a mon_status
            if monctl doctor > said; then false; fi
            grep 'evidence: it listens at 127.0.0.2' said
            if grep keyring said; then false; fi
            """)
    }

    @Test func `doctor prints no start for the only monitor if that would erase its store`() throws {
        try expectSuccess(
            """
            mon --mkfs; mon; monctl fsid; monctl daemon mon.a sync_force --yes-i-really-mean-it
            pid=$(< pid); kill $pid; within test ! -e /proc/$pid
            if monctl doctor > said; then false; fi
            grep 'Most likely cause: mon.a would erase its store' said
            if grep 'systemctl start' said; then false; fi
            """)
    }

    @Test func `doctor unmasks a unit before it starts it`() throws {
        try expectSuccess(
            """
            mon --mkfs; mount -t tmpfs tmpfs /run; mkdir -p /run/systemd/system
            ln -s /dev/null /run/systemd/system/ceph-mon@a.service
            monctl doctor | grep 'systemctl unmask --runtime ceph-mon@a.service; .*systemctl start ceph-mon@a'
            """)
    }

    @Test func `doctor does not take the crash of another daemon in a shared log for the monitor's`() throws {
        try expectSuccess(
            """
            mon --mkfs; mon; monctl fsid
            echo '2027-01-02T08:00:01.000+0000 7f01 -1 *** Caught signal (Aborted) **' >> log
            pid=$(< pid); kill $pid; within test ! -e /proc/$pid
            if monctl doctor > said; then false; fi
            grep 'mon.a is not running' said
            if grep 'Caught signal' said; then false; fi
            """)
    }

    @Test func `doctor shows a health error of the monitors with its details`() throws {
        try expectSuccess(
            """
            printf '%s = 1\\n' mon_health_data_update_interval mon_tick_interval >> ceph.conf
            mon --mkfs; mon; monctl config set mon mon_data_avail_crit 100
            within sh -c 'monctl health | grep "very low"'
            if monctl doctor -k missing > said; then false; fi
            grep -A3 'MON_DISK_CRIT' said | grep '^    mon.a has .*% avail'
            """)
    }

    @Test func `doctor calls a store corrupt if check finds an error, and then advises no compaction`() throws
    {
        try expectSuccess(
            """
            mon --mkfs; mon; monctl osd set noout; monctl osd unset noout
            pid=$(< pid); kill $pid; within test ! -e /proc/$pid
            echo 'mon_data_avail_crit = 100' >> ceph.conf
            monctl doctor | grep "monstore-tool $PWD/ceph-a compact"
            monstore-tool ceph-a rm osdmap 2
            monstore-tool ceph-a check | grep '^ERROR osdmap/2'
            if monctl doctor > said; then false; fi
            grep -A1 'Most likely cause: mon.a has a corrupt store' said | grep osdmap/2
            grep 'repair --into OTHER_DISK/.*repair --use OTHER_DISK/' said
            if grep 'ceph-a compact' said; then false; fi
            """)
    }
}
