"""For latency.sh. latency.py CGROUP N...: prints a line for each number of Services, round and mode."""
import gzip, ipaddress, json, os, pathlib, random, re, subprocess, sys
assert os.getpid() == 1, 'start latency.sh, which makes the namespaces'
cgroup, sizes = sys.argv[1], sorted(map(int, sys.argv[2:]))
ROUNDS, BLOCKS, BLOCK, WARM_UP, TRANSACTION = 3, 40, 110, 10, 500
# The most Services of a mode: iptables-nft takes too long to load more.
MODES = {'direct': 60000, 'conntrack': 60000, 'ebpf': 60000, 'nftables': 60000, 'iptables-legacy': 60000, 'iptables-nft': 5000}
case = pathlib.Path(__file__).resolve().parents[3] / 'recordings/golden/proxy/clusterip-3-endpoints.json.gz'
step = json.load(gzip.open(case))['steps'][0]
VIP, PODS = '10.96.11.13', ['10.244.1.10', '10.244.2.11', '10.244.3.12']
OWN = re.compile('|'.join(['KUBE-S(VC|EP)', 'SUSTUHLJ', VIP, *PODS]))
# What a Pod network writes. It makes the node track connections.
MASQUERADE = '''table ip pods { chain leaving { type nat hook postrouting priority 100;
  ip saddr 10.244.0.0/16 ip daddr != 10.128.0.0/9 masquerade; }; }'''

def within(host, *command): return ['nsenter', f'--net=/run/netns/{host}', *command]
def run(command, lines=()): subprocess.run(command, input='\n'.join([*lines, '']), text=True, check=True)
def pinned(*command): return ['taskset', '-c', str(max(os.sched_getaffinity(0))), *command]

def wire(mode):
    """client -- node -- pods"""
    node = f'node-{mode}'
    for host in 'client', 'node', 'pods': run(['ip', 'netns', 'add', f'{host}-{mode}']); run(['ip', '-n', f'{host}-{mode}', 'link', 'set', 'lo', 'up'])
    for end, net in ('client', '10.244.1'), ('pods', '10.244.0'):
        run(['ip', '-n', node, '-batch', '-'], [f'link add name {end} up type veth peer name eth0 netns {end}-{mode}', f'addr add {net}.1/24 dev {end}'])
        run(['ip', '-n', f'{end}-{mode}', '-batch', '-'], [f'addr add {net}.2/24 dev eth0', 'link set eth0 up', f'route add default via {net}.1'])
    run(within(node, 'sysctl', '-qw', 'net.ipv4.ip_forward=1')); run(['ip', '-n', node, 'route', 'add', 'default', 'via', '10.244.0.2'])
    run(['ip', '-n', f'pods-{mode}', 'route', 'add', 'local', '10.160.0.0/12', 'dev', 'lo'])
    subprocess.Popen(within(f'pods-{mode}', *pinned('probe', 'serve')))
    if mode in ('conntrack', 'ebpf'): run(within(node, 'nft', '-f', '-'), [MASQUERADE])

def grown(text, services, shared):
    """The recorded lines of one Service for each of these, and the other lines if `shared`."""
    new = [[str(ipaddress.ip_address(base) + k) for base, k in [('10.97.0.0', i)] + [('10.160.0.0', 3 * i + j) for j in range(3)]] for i in services]
    for line in re.sub(r'-m nfacct \S+ +\S+ ', '', text).splitlines():
        if not OWN.search(line):
            if shared or line in ('*nat', 'COMMIT'): yield line
            continue
        named = re.sub(r'(KUBE-S(?:VC|EP)-|service-(?=SUST))\w{5}', r'\1NUMBER', line)
        for i, addresses in zip(services, new):
            own = named.replace('NUMBER', f'{i:05}')
            for old, address in zip([VIP] + PODS, addresses): own = own.replace(old, address)
            yield own

def load(mode, had, n):
    node, save = f'node-{mode}', step['iptables']['IPv4']['save']
    if mode.startswith('iptables'): run(within(node, f'{mode}-restore'), grown(save['filter'] + save['nat'], range(n), True))
    if mode == 'nftables':
        for i in range(had, n, TRANSACTION):
            run(within(node, 'nft', '-f', '-'), grown(step['nftables']['IPv4']['state'], range(i, min(n, i + TRANSACTION)), i == 0))

def client(mode, n):
    hook = ['hook', cgroup, str(n)] if mode == 'ebpf' else []
    command = pinned(*hook, 'probe', 'blocks', str(n), 'pod' if mode in ('direct', 'conntrack') else 'service')
    return subprocess.Popen(within(f'client-{mode}', *command), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)

for mode in MODES: wire(mode)
print(f'# Linux {os.uname().release}, {BLOCKS * (BLOCK - WARM_UP)} connections a line, µs')
print('# Services round mode connect-p50 reply-p10 reply-p50 reply-p90 reply-p99')
blocks = 0
for had, n in zip([0] + sizes, sizes):
    modes = [mode for mode, most in MODES.items() if n <= most]
    for mode in modes: load(mode, had, n)
    for turn in range(1, ROUNDS + 1):
        clients, times = {mode: client(mode, n) for mode in modes}, {mode: [] for mode in modes}
        for _ in range(BLOCKS):
            blocks += 1
            for mode in random.sample(modes, len(modes)):
                print(10000 + blocks % 400 * BLOCK, BLOCK, file=clients[mode].stdin)
                times[mode] += [tuple(map(int, pair.split(','))) for pair in clients[mode].stdout.readline().split()[WARM_UP:]]
        for mode in modes:
            clients[mode].stdin.close(); assert clients[mode].wait() == 0
            connect, reply = (sorted(column) for column in zip(*times[mode]))
            shown = [connect[len(connect) // 2]] + [reply[len(reply) * p // 100] for p in (10, 50, 90, 99)]
            print(n, turn, mode, *(f'{ns / 1000:.1f}' for ns in shown), flush=True)
