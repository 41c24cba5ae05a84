#!/bin/bash
# podnetwork.sh vxlan|host-gw DIR: two nodes with Pods, wired as Flannel does, in namespaces cut off from the machine. As root.
# Needs iproute2 iptables net-tools conntrack tcpdump traceroute iputils-ping curl busybox-static python3.
[ "$$$3" = 1inside ] || exec timeout -s KILL 900 unshare -n -m -p -f --kill-child --mount-proc bash "$0" "$1" "$2" inside
set -e
here=$(dirname "$(realpath "$0")") form=${1:?} V=10.96.41.127 NEAR=10.244.5.3 FAR=10.244.2.2
mkdir -p "${2:?}/$form"; cd "$2/$form"; mount -t tmpfs none /run
echo 'hosts: files' > /run/nss; printf '%s: files\n' passwd group protocols services networks >> /run/nss; mount --bind /run/nss /etc/nsswitch.conf
mkdir /run/www /run/bin; echo hello > /run/www/index.html
for t in iptables{,-save,-restore}; do ln -s "$(which xtables-legacy-multi)" /run/bin/$t; done; PATH=/run/bin:$PATH
on() { ip netns exec "$1" env -i PATH="$PATH" TZ=UTC stdbuf -oL bash -c "${*:2}"; }
host() { ip netns add $1; ip -n $1 link set lo up; }
[ $form = vxlan ] && mtu=1450 || mtu=1500
ip link add lan address 52:54:00:00:00:01 up type bridge; ip addr add 10.0.0.1/24 dev lan; sysctl -qw net.ipv4.ip_forward=0
node() { # NUMBER SUBNET OTHER-NUMBER OTHER-SUBNET
  local n=worker-$1 own=10.244.$2.0/24 all=10.244.0.0/16; host $n
  ip link add $n master lan up type veth peer name eth0 address 52:54:00:00:00:2$1 netns $n
  on $n "set -e; ip addr add 10.0.0.2$1/24 brd + dev eth0; ip link set eth0 up; ip route add default via 10.0.0.1
    sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1 net.netfilter.nf_conntrack_tcp_timeout_established=86400"
  if [ $form = vxlan ]; then on $n "set -e
    ip link add flannel.1 address 0e:f1:00:00:00:0$2 txqlen 0 up type vxlan id 1 local 10.0.0.2$1 dev eth0 dstport 8472 nolearning
    ip addr add 10.244.$2.0/32 dev flannel.1; ip route add 10.244.$4.0/24 via 10.244.$4.0 dev flannel.1 onlink
    ip neigh add 10.244.$4.0 lladdr 0e:f1:00:00:00:0$4 dev flannel.1; bridge fdb add 0e:f1:00:00:00:0$4 dev flannel.1 dst 10.0.0.2$3"
  else ip -n $n route add 10.244.$4.0/24 via 10.0.0.2$3; fi
  ip -n $n link add cni0 address 0a:58:0a:f4:0$2:01 mtu $mtu up type bridge; ip -n $n addr add 10.244.$2.1/24 brd + dev cni0
  local masq="iptables -t nat -m comment --comment 'flanneld masq' -A" fwd="iptables -m comment --comment 'flanneld forward' -A"
  { echo "set -e; iptables -t nat -N FLANNEL-POSTRTG; $masq POSTROUTING -j FLANNEL-POSTRTG; iptables -N FLANNEL-FWD; $fwd FORWARD -j FLANNEL-FWD"
    echo "${masq/-m comment/-m mark --mark 0x4000/0x4000 -m comment} FLANNEL-POSTRTG -j RETURN"
    printf "$masq FLANNEL-POSTRTG %s -j RETURN\n" "-s $own -d $all" "-s $all -d $own" "! -s $all -d $own"
    printf "$masq FLANNEL-POSTRTG %s -j MASQUERADE --random-fully\n" "-s $all ! -d 224.0.0.0/4" "! -s $all -d $all"
    printf "$fwd FLANNEL-FWD %s $all -j ACCEPT\n" -s -d; } > /run/$n.rules
}
pod() { # NAME NODE SUBNET NUMBER
  host $1; ip -n $2 link add veth0af40$30$4 address 6e:00:00:00:0$3:0$4 mtu $mtu master cni0 up type veth peer name eth0 address 0a:58:0a:f4:0$3:0$4 mtu $mtu netns $1
  on $2 bridge link set dev veth0af40$30$4 hairpin on
  on $1 "set -e; ip addr add 10.244.$3.$4/24 brd + dev eth0; ip link set eth0 up; for to in 10.244.0.0/16 default; do ip route add \$to via 10.244.$3.1; done"
  [ $1 = client ] || on $1 exec busybox httpd -p 0.0.0.0:80 -h /run/www
}
service() { # ENDPOINT: the recorded rules of a Service with one endpoint; counters begin at 0
  python3 - "$here" $V $1 > /run/service <<'END'
import base64, gzip, hashlib, json, re, sys
here, vip, pod = sys.argv[1:]
text = ''.join(json.load(gzip.open(here + '/../../../recordings/golden/proxy/clusterip-1-endpoints.json.gz'))['steps'][0]['iptables']['IPv4']['save'].values())
name = lambda s: base64.b32encode(hashlib.sha256(f'default/webtcp{s}'.encode()).digest()).decode()[:16]
for old, new in {r'10\.96\.\d+\.\d+': vip, r'10\.244\.1\.10': pod, ':8080': ':80', ':http': '', r'-m nfacct \S+ +\S+ ': '',
                 r'(?<=SVC-)\w+': name(''), r'(?<=SEP-)\w+': name(pod + ':80')}.items(): text = re.sub(old, new, text)
print(text)
END
  for n in worker-{1,2}; do on $n "iptables-restore < /run/service; . /run/$n.rules"; done
}
node 1 5 2 2; node 2 2 1 5; pod client worker-1 5 2; pod web-1 worker-1 5 3; pod web-2 worker-2 2 2; service $FAR; sleep 3; set +e

show() { local c; for c in "${@:2}"; do echo "$1\$ $c"; on $1 "$c" 2>&1 || echo "[exit $?]"; echo; done; }
taps="client:eth0 worker-1:veth0af40502 worker-1:cni0 worker-1:veth0af40503 web-1:eth0 worker-1:flannel.1 worker-1:eth0 worker-2:eth0 worker-2:flannel.1 worker-2:cni0 worker-2:veth0af40202 web-2:eth0 worker-1:any"
[ $form = vxlan ] || taps=${taps//worker-?:flannel.1/}
watch() { # HOST COMMAND: the command, what passed each interface, and the tracked connections
  local t pids= filter=${filter:-ip}; rm -f /run/*.{log,pcap}
  for n in worker-{1,2}; do on $n conntrack -F 2> /dev/null; done
  for t in $taps; do ip netns exec ${t%:*} tcpdump $flags -i ${t#*:} -s 2000 --immediate-mode -U -w - $filter > /run/$t.pcap 2> /run/$t.log & pids+=" $!"; done
  for t in $taps; do for _ in {1..200}; do grep -qs listening /run/$t.log && break; sleep .1; done; done
  show "$@"; sleep 1; kill $pids; wait $pids; grep -H '^[1-9].*dropped' /run/*.log
  for t in $taps; do dump $t; done; for n in worker-{1,2}; do show $n "conntrack -L"; done
}
dump() { echo "${1%:*}\$" tcpdump -nn $flags ${*:2} -i ${1#*:} ${filter:-ip}; on ${1%:*} tcpdump -nn ${*:2} -r - < /run/$1.pcap 2> /dev/null; echo; }
hops() { for t in $taps; do dump $t -e -v -c 2; done; }
get="curl -sS -m 3"
filter='arp or ip' watch client "ping -c 1 $NEAR" "ping -c 1 $FAR" > first-ping-arp.txt
for to in same-node:$NEAR other-node:$FAR; do
  ip=${to#*:} to=${to%:*}
  { watch client "ping -c 1 $ip"; hops; } > ping-$to.txt
  [ $form$to = vxlanother-node ] && dump worker-1:eth0 -T vxlan >> ping-$to.txt
  watch client "$get $ip" > http-pod-$to.txt
  # The first packet that a node sends to a Pod fills its neighbour cache, and passes cni0 twice.
  on worker-1 ping -c 1 $ip > /dev/null
  service $ip; { watch client "$get $V"; hops; show worker-1 "iptables -t nat -nvL"; } > http-service-$to.txt
done
watch worker-1 "$get $V" > http-service-from-node.txt
service $NEAR; watch web-1 "$get $V" > http-service-hairpin.txt
flags=-p watch client "$get $NEAR" "$get $V" > http-same-node-not-promiscuous.txt
service $FAR
common=("ip addr" "ip -br addr" "ip link" "ip -d link" "ip route" "ip route get "{$NEAR,$FAR,$V,10.0.0.22} "ip neigh" "route -n" "arp -n" ifconfig "ss -lntp" "netstat -lntp")
for n in worker-{1,2}; do show $n "${common[@]}" "ss -lnup" "netstat -lnup" "bridge link" "bridge fdb" "ip link show master cni0" "ip link show type bridge" "iptables -nvL FORWARD" iptables-save > $n.txt; done
for p in client web-1; do show $p "${common[@]}" "cat /sys/class/net/eth0/"{iflink,mtu} "busybox "{"ip addr","ip link","ip route","ip neigh","route -n","arp -n",ifconfig,"netstat -lnt"} > pod-$p.txt; done
{ for h in client worker-1; do
    show $h "ping -c 2 -W 1 "{$NEAR,$FAR,10.244.5.1,10.244.2.1,10.0.0.22,$V} "ping -c 1 -W 5 10.244."{5,2}.99 "ping -c 1 -W 1 -t 1 $FAR" \
      "ping -c 1 -W 1 -M do -s "{$((mtu - 28)),$((mtu - 27))}" $FAR" "ping -c 1 -s 2000 $FAR" "busybox ping -c 1 $FAR" "$get "{$FAR:81,$V:81}
    for c in "traceroute -n -N 1 -w 1 -m 4 "{$NEAR,$FAR} "busybox traceroute -n -w 1 -m 4 $FAR"; do sleep 3; show $h "$c"; done
  done
  (sleep 2; on client ping -c 1 $FAR; sleep 2; on client ping -c 1 $FAR) > /dev/null &
  show worker-1 "timeout 9 tcpdump -nn -c 2 -i "{cni0,any}" icmp"; wait $!; } > reach.txt
broken() { # FILE NODE BREAK MEND
  { show $2 "$3"; watch client "ping -c 1 -W 1 $FAR" "$get $V"
    show client "ping -c 1 -W 1 "{$NEAR,10.0.0.21,10.0.0.22} "$get $NEAR" "traceroute -n -w 1 -m 4 $FAR"
    show worker-1 "ping -c 1 -W 1 "{10.0.0.22,$FAR} "$get $V"; show $2 "$4"
    echo "# Now the Service's endpoint is $NEAR."; service $NEAR; show $2 "$3"; show client "$get $V"; show $2 "$4"; show client "$get $V"; service $FAR; } > $1.txt
}
broken broken-udp-8472 worker-2 "iptables -"{I,D}" INPUT -p udp --dport 8472 -j DROP"
for n in worker-{1,2}; do broken broken-ip-forward-$n $n "sysctl -w net.ipv4.ip_forward="{0,1}; done
broken broken-bridge-nf worker-1 "sysctl -w net.bridge.bridge-nf-call-iptables="{0,1}
