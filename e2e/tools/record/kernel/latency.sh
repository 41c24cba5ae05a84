#!/bin/bash
# latency.sh N...: times new connections to N Services in each mode, on this machine's kernel. As root. See ../README.md.
# Needs cgroup2, gcc python3 iproute2 iptables nftables.
set -e
here=$(dirname "$(realpath "$0")") tmp=$(mktemp -d)
cgroup=$(findmnt -nft cgroup2 -o TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)/kubarium-latency-$$
mkdir "$cgroup"; trap 'rm -r "$tmp"; rmdir "$cgroup"' EXIT
for program in probe hook; do gcc -O2 -o "$tmp/$program" "$here/$program.c"; done
# All processes and namespaces end with the first process inside.
PATH=$tmp:$PATH timeout --foreground -s KILL 1800 unshare -n -m -p -f --kill-child --mount-proc \
  sh -c 'mount -t tmpfs none /run && exec python3 -B "$@"' - "$here/latency.py" "$cgroup" "$@"
