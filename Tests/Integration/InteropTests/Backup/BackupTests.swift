import Foundation
import TestSupport
import Testing

/// `monctl backup` with Ceph's monitor, as an operator runs it.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct BackupTests {
    @Test func `A key is restored from the backup file five runs after its deletion`() throws {
        let provider = try SyncProvider(options: "")
        try provider.cluster.shell(
            """
            echo 'correct horse' > passphrase
            backup() { monctl backup --to backup --archive-key passphrase --quiet; }
            monctl auth get-or-create client.nova mon 'allow r' > before
            backup; time=$(date -u '+%F %T UTC'); sleep 1
            monctl auth rm client.nova
            for run in 1 2 3 4 5; do [[ -z $(backup) ]]; done
            tool() { monstore-tool backup "$@" --archive-key passphrase; }
            tool ask --at "$time" auth ls | grep client.nova
            tool undelete | grep 'auth client.nova  *gone'
            tool undelete auth client.nova --from "$time" | grep 'auth import'
            tool undelete auth client.nova --from backup | grep 'auth import'
            tool undelete auth client.nova --run --yes
            monctl auth get-or-create client.nova | cmp before
            """)
    }

    @Test func `A search restores no revoked key, and a snapshot without a quorum shows none`() throws {
        let provider = try SyncProvider(options: "")
        try provider.cluster.shell(
            """
            monctl auth get-or-create client.nova mon 'allow *'; monctl backup --to backup
            monctl auth rm client.nova; monctl auth get-or-create client.nova mon 'allow r'; monctl backup --to backup
            if monstore-tool backup undelete auth client.nova 2> notes; then exit 1; fi
            grep 'changed.*only --from' notes
            monstore-tool backup undelete | grep 'auth client.nova  *changed'
            monctl config set osd osd_max_backfills 3; monctl config set osd debug_ms 1; monctl backup --to backup
            monctl config rm osd osd_max_backfills; monctl backup --to backup
            monctl config set osd debug_ms 0; monctl backup --to backup
            monstore-tool backup undelete config osd | grep 'config set osd osd_max_backfills'
            """)
        let cluster = try OwnCluster(["a", "b"])
        try cluster.waitForQuorum()
        cluster.stop("b")
        Thread.sleep(forTimeInterval: 17)
        try cluster.shell(
            "monctl backup --to backup; monstore-tool backup ask status -f json | jq -e .unobserved")
    }

    @Test func `A corrupt newest snapshot deletes nothing for undelete, and recover adds the one before it`()
        throws
    {
        let provider = try SyncProvider(options: "")
        try provider.cluster.shell(
            """
            for value in old new; do monctl config-key set secret $value; monctl backup --to backup; done
            printf 'corrupt' | dd of=backup bs=1 seek=$(($(stat -c %s backup) / 2)) conv=notrunc
            if monstore-tool backup undelete config-key secret 2> notes; then exit 1; fi
            grep 'take a new snapshot' notes
            if monstore-tool backup snapshots -f json > list; then exit 1; fi
            jq -e 'map(.state) == ["corrupt", "intact"]' list
            if monstore-tool backup check > notes 2>&1; then exit 1; fi
            grep 'intact snapshots next to it are backup.2' notes
            mkdir root
            monstore-tool recover backup --root root --into root/ceph-a --dry-run > plan 2>&1
            grep -E 'backup.[0-9-]+T[0-9]+Z' plan
            """)
    }

    @Test(.enabled(if: SmallDisk.canBeMade, "mounting needs root"))
    func `Backups and the archive leave a tenth of their disk free`() throws {
        let disk = try SmallDisk(megabytes: 1)
        defer { withExtendedLifetime(disk) {} }
        let provider = try SyncProvider(options: "")
        try provider.cluster.shell(
            """
            used() { df --output=pcent \(disk.path) | tr -dc 0-9; }
            head -c 60000 /dev/urandom | monctl config-key set large -i -
            head -c 600000 /dev/zero > \(disk.path)/other
            for run in 1 2 3 4 5; do monctl backup --to \(disk.path)/backup; sleep 0.5; done
            (($(used) <= 92))
            timeout 30 monctl follow \(disk.path)/archive 2> notes &
            until grep 'which a monitor on it needs' notes; do kill -0 $!; sleep 0.2; done; kill $!
            """)
    }

    @Test func `The store of an outdated monitor does not replace a newer snapshot`() throws {
        let cluster = try OwnCluster(["a"])
        try cluster.waitForQuorum()
        cluster.stop()
        try cluster.shell("cp -a mon.a outdated")
        try cluster.start()
        try cluster.shell(
            "for n in $(seq 20); do monctl config-key set later $n; done; monctl mon set-weight a 5; monctl backup --to backup"
        )
        cluster.stop()
        try cluster.shell("rm -r mon.a; mv outdated mon.a")
        try cluster.start()
        try cluster.waitForQuorum()
        try cluster.shell(
            """
            if monctl backup --to backup 2> errors; then exit 1; fi
            grep 'store is older' errors; monstore-tool backup ask config-key get later
            """)
    }

    @Test(arguments: [
        ("--keep-daily", "6M"), ("--keep", "6m"), ("--keep-daily", "12h"), ("--keep-hourly", "48s"),
    ])
    func `A retention that cannot be meant is refused`(option: String, value: String) throws {
        let result = try Program.run(
            Program.built("monctl"),
            ["-c", "/dev/null", "-m", "127.0.0.1:1", "backup", "--to", "/nowhere/backup", option, value])
        #expect(result.errorText.contains("\(option) '\(value)'"), "\(result.errorText)")
    }

    @Test func `A link is followed, and a pipe gets a snapshot and nothing else`() throws {
        let provider = try SyncProvider(options: "")
        try provider.cluster.shell(
            """
            if monctl backup --to disk/backup --metrics-file metrics; then exit 1; fi
            grep '^ceph_backup_first_attempt_timestamp_seconds{' metrics
            mkdir disk; ln -s disk/backup link
            monctl backup --to link; monctl config-key set later yes
            monctl backup --to link -f json --metrics-file metrics | jq -e '.earlier | length == 1'
            monstore-tool link check > notes; grep 'only one of 2 was examined' notes
            test -L link; grep '^ceph_backup_last_success_timestamp_seconds{' metrics
            monctl backup --to - -f json | cat > piped; test ! -e ./-
            mkfifo fifo; cat fifo > from-fifo & monctl backup --to fifo; wait; test -p fifo
            ln -s /proc/self/fd/1 stdout; monctl backup --to stdout > redirected; test -L stdout
            for file in disk/backup piped from-fifo redirected; do
                monstore-tool $file ask config-key get later 2> notes | grep yes
                if grep corrupt notes; then exit 1; fi
            done
            """)
    }

    @Test func `A monitor that has fallen out of the quorum does not provide the backup`() throws {
        let cluster = try OwnCluster(
            ["a", "b", "c"], originals: ["a", "b", "c"], engine: "rocksdb",
            options: "ms_mon_cluster_mode = crc")
        try cluster.waitForQuorum()
        cluster.stop("a")
        let stopped = Date()
        // Without a common mode, mon.a cannot reach the others, but a backup reaches all three.
        try cluster.start("a", "--ms-mon-cluster-mode=secure")
        try cluster.waitForQuorum(of: ["b", "c"])
        try cluster.shell("monctl config-key set later yes")
        Thread.sleep(until: stopped + 17)
        try cluster.shell(
            """
            monctl backup --to backup --allow-unencrypted 2>&1 | grep 'outdated store'
            monstore-tool backup ask config-key get later | grep yes
            """)
    }
}
