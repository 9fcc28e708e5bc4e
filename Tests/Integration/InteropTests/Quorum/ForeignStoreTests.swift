import FoundationEssentials
import TestSupport
import Testing

/// Monitors that meet a peer whose store they cannot simply continue. Each test is a script on a host of its own.
@Suite(.tier(.ceph), .enabled(if: NetworkLab.isPossible, "namespaces need root"))
struct ForeignStoreTests {
    /// Defines `run NAME`, which creates the store if necessary. The cluster has the key `precious`, and is stopped.
    private static let threeMonitors = #"""
        sed -i -e 's/^mon_host.*/mon_host = 127.0.0.1,127.0.0.2,127.0.0.3/' -e '/^pid_file/d' \
            -e "s|^mon_data.*|mon_data = $PWD/mon.\$id|" -e "s|^log_file.*|log_file = $PWD/\$id.log|" ceph.conf
        echo 'mon_initial_members = a,b,c' >> ceph.conf
        declare -A pids ips=([a]=127.0.0.1 [b]=127.0.0.2 [c]=127.0.0.3)
        run() {
            local daemon=(bin/swift-ceph-mon -i $1 --public-addr ${ips[$1]})
            [[ -e mon.$1 ]] || PATH=$PWD/bin "${daemon[@]}" --mkfs
            PATH=$PWD/bin "${daemon[@]}" -f "${@:2}" & pids[$1]=$!
        }
        stop() { for name; do kill ${pids[$name]}; wait ${pids[$name]} || true; done; }
        quorum() { monctl --timeout 2 mon stat | grep -q "quorum $1 "; }
        keep_osd_maps() {
            mkdir $2; cp -a $1/{store.db,kv_backend} $2
            for prefix in $(monstore-tool $2 list | cut -f1 | sort -u | grep -vx osdmap); do
                monstore-tool $2 rm-prefix $prefix --no-undo
            done
        }
        found() {
            run a; run b; run c; within quorum 0,1,2
            monctl config-key set precious yes
            within monstore-tool mon.c exists mon_config_key precious
            stop a b c
        }
        """#

    private func expectSuccess(_ script: String) throws {
        try RealHostTests().expectSuccess("\(Self.threeMonitors)\n\(script)")
    }

    @Test func `two containers with empty volumes wait for the survivor, and copy its store`() throws {
        try expectSuccess(
            """
            export FSID=6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11 KEYRING=$PWD/keyring DATA=$PWD
            export MON_HOST=a=127.0.0.1,b=127.0.0.2,c=127.0.0.3
            run() { MON_ID=$1 METRICS=${ips[$1]}:9293 \(Repository.root.path)/deploy/container/entrypoint &> $1.out & pids[$1]=$!; }
            run a; within test -e mon.a/store.db; run b; within test -e mon.b/store.db; run c
            within quorum 0,1,2; monctl config-key set precious yes
            within monstore-tool mon.c exists mon_config_key precious
            stop a b c; rm -r mon.a mon.b a.out b.out
            run a; within grep -q probing a.out; run b; within grep -q probing b.out
            if monctl --timeout 4 mon stat; then false; fi
            run c; within quorum 0,1,2
            [[ $(monctl config-key get precious) == yes ]]
            """)
    }

    @Test(.tier(.all)) func `a survivor keeps its store next to a second cluster, until a sync is forced`()
        throws
    {
        try expectSuccess(
            """
            found; rm -r mon.a mon.b
            run a; run b; within quorum 0,1
            for n in {1..30}; do monctl config-key set other $n; done
            epoch() { monctl quorum_status | grep -o '"election_epoch": *[0-9]*'; }
            before=$(epoch)
            run c; within grep 'keeping this store, and not joining: mon.. .* separately founded' c.log
            stop c; monstore-tool mon.c exists mon_config_key precious
            [[ $(epoch) == "$before" && $(monctl config-key get other) == 30 ]]
            run c --force-sync --yes-i-really-mean-it; within quorum 0,1,2
            monstore-tool mon.c exists mon_config_key other
            """)
    }

    @Test(.tier(.all)) func `a monitor rejoins with an injected monmap that monmaptool has created`() throws {
        try expectSuccess(
            """
            found
            members=(); for name in a b c; do members+=(--addv $name "[v2:${ips[$name]}:3300,v1:${ips[$name]}:6789]"); done
            monmaptool --create --fsid 6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11 "${members[@]}" map
            bin/swift-ceph-mon -i c --inject-monmap map
            run a; run b; within quorum 0,1
            run c; within quorum 0,1,2
            """)
    }

    @Test(.tier(.all))
    func `former members copy a recovery from OSDs alone, instead of forming a stale quorum`() throws {
        try expectSuccess(
            """
            found; keep_osd_maps mon.a maps; rm -r mon.a
            monstore-tool mon.a rescue --osd-maps maps --keyrings keyring --members a=127.0.0.1,b=127.0.0.2,c=127.0.0.3 --yes
            run a; within grep -q probing a.log; run b; run c; within quorum 0,1,2
            if monctl config-key get precious; then false; fi
            """)
    }

    @Test func `new monitors form a quorum although each has injected a monmap of its own`() throws {
        try expectSuccess(
            """
            members=(); for name in a b c; do members+=(--addv $name "[v2:${ips[$name]}:3300,v1:${ips[$name]}:6789]"); done
            for name in a b; do
                monmaptool --create --fsid 6f1ea28c-5a0c-4d5e-9d4e-2f1f1b1c9e11 "${members[@]}" map.$name
                PATH=$PWD/bin bin/swift-ceph-mon -i $name --mkfs --monmap map.$name
                PATH=$PWD/bin bin/swift-ceph-mon -i $name --inject-monmap map.$name
                run $name
            done
            within quorum 0,1
            """)
    }

    @Test func `a rebuilt store replaces a cluster that new monitors have founded just before`() throws {
        try expectSuccess(
            """
            run a; run b; within quorum 0,1; monctl osd pool create precious 1; stop a b
            keep_osd_maps mon.a mon.c; rm -r mon.a mon.b
            monstore-tool mon.c rebuild --keyring keyring
            run a; run b; within quorum 0,1
            run c; within quorum 0,1,2
            [[ $(monctl osd pool ls) == precious ]]
            """)
    }

    /// The survivor's Paxos log still begins at version 1.
    @Test(arguments: [
        ("monmap --add b=127.0.0.2 --yes", "ceph-mon", "monmap latest"),
        ("set mon_config_key edited in keyring", "bin/swift-ceph-mon", "mon_config_key edited"),
    ])
    func `a new ceph-mon gets an offline edit of a young store`(edit: String, survivor: String, key: String)
        throws
    {
        try RealHostTests().expectSuccess(
            """
            rm keyring; ceph-authtool --create-keyring keyring --gen-key -n mon. --cap mon 'allow *'
            ceph-authtool keyring --gen-key -n client.admin --cap mon 'allow *'
            mon --mkfs --release pacific; mon; monctl config-key set precious yes; monctl mon getmap -o map
            pid=$(< pid); kill $pid; within test ! -e /proc/$pid
            monstore-tool ceph-a \(edit)
            \(survivor) -i a
            joiner=(ceph-mon -i b --mon-data b --public-addr 127.0.0.2 --pid-file b.pid)
            "${joiner[@]}" --mkfs --monmap map; "${joiner[@]}"
            within monstore-tool b exists mon_config_key precious
            monstore-tool b exists \(key)
            """)
    }
}
