#!/usr/bin/env bash
# The functions that the steps in `ways` call. run-ways sets fsid, and installs name-server in the PATH.
# shellcheck disable=SC2154

conf() { # NAME=VALUE …
    { printf '[global]\nfsid = %s\n' "$fsid"; printf '%s\n' "$@"; } > /etc/ceph/ceph.conf
    chmod 644 /etc/ceph/ceph.conf
}
keyrings() { # FILE: the keys of a new cluster; ceph finds that of client.admin in /etc/ceph
    local admin=/etc/ceph/ceph.client.admin.keyring
    mkdir -p "$(dirname "$1")"
    ceph-authtool --create-keyring "$1" --gen-key -n mon. --cap mon 'allow *'
    ceph-authtool --create-keyring "$admin" --gen-key -n client.admin --cap mon 'allow *' --cap mgr 'allow *'
    ceph-authtool "$1" --import-keyring "$admin"
}
names() { # NAME=ADDRESS:PORT …: makes DNS return exactly these monitors
    local root
    if [[ ${server-} ]]; then
        kill "$server"
    else
        printf 'nameserver 127.0.0.1\nsearch example.com\n' > /run/resolv.conf
        for root in '' ${CEPH_ROOT-}; do mount --bind /run/resolv.conf "$root/etc/resolv.conf"; done
    fi
    exec 5< <(name-server "$@")
    server=$!
    read -r <&5 # The server prints a line once it listens.
}
unit() { ceph-mon -f --id "$1" --setuser ceph --setgroup ceph & }
stop() { # ID …
    local id directory process
    for id in "$@"; do
        for directory in /proc/[0-9]*; do
            tr '\0' ' ' 2> /dev/null < "$directory/cmdline" | grep -qE "^[^ ]*(/program|ceph-mon) .*(-i |--id[ =]|-n mon\.)$id " || continue
            process=${directory#/proc/}
            kill "$process" || true
            while grep -q 'State:.[^Z]' "$directory/status" 2> /dev/null; do sleep 0.1; done
        done
    done
}
members() { # ID …: waits until these are the quorum
    local now='' end=$((SECONDS + 60))
    while ((SECONDS < end)); do
        now=$(timeout 30 ceph --connect-timeout 20 quorum_status -f json 2> /dev/null | grep -o '"quorum_names":\[[^]]*' | cut -d '[' -f 2 |
            tr -d '"' | tr ',' '\n' | sort | xargs) || true
        [[ $now != "$*" ]] || return 0
        sleep 0.3
    done
    echo "the quorum has '$now', not '$*'"
    return 1
}
