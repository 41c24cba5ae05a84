import type { IpvsScheduler } from '../../../engine/api/ClusterCommand.ts';
import type { Tuple } from '../../../engine/network/kernel/Conntrack.ts';
import { reversed } from '../../../engine/network/kernel/Conntrack.ts';
import type { Flag } from '../../../engine/network/path/stateAfter.ts';
import { Walker } from '../../../engine/network/path/Walker.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { PodNetworkLab, WEB_IP } from '../PodNetworkLab.ts';
import type { Block, Replayed } from './podnetworkText.ts';

const NODE = 'worker-1';
const CLIENT = '10.244.5.2';
const OTHER_CLIENTS = Array.from({ length: 9 }, (_, i) => `10.244.5.${4 + i}`);
const LETTERS: Readonly<Record<string, string>> = {
  '10.244.2.2': 'A',
  '10.244.3.2': 'B',
  '10.244.5.3': 'C',
};

/** The recorder's node lacks the Service `kubernetes`. These are its lines. */
const API_SERVICE = /^.*(10\.96\.0\.1\b|:6443).*\n(.*valid_lft.*\n)?/gm;

/** Repeats the experiments of `e2e/tools/record/kernel/picks.sh`, with a running kube-proxy in place of ipvsadm. */
class IpvsReplay {
  readonly #lab: PodNetworkLab;
  #port = 40_000;
  #open: Tuple | undefined;

  constructor(lab: PodNetworkLab) {
    this.#lab = lab;
  }

  /** Returns the picks of an experiment; undefined for weights other than 1, which kube-proxy never sets. */
  async picks(title: string): Promise<string | undefined> {
    if (title.includes('weights')) return undefined;
    if (title.includes('No real server')) {
      await this.#lab.serveBy('nobody');
      return this.#connect(CLIENT);
    }
    const isSticky = title.includes('Affinity');
    if (isSticky)
      await this.#lab.run(`kubectl patch service web -p '{"spec":{"sessionAffinity":"ClientIP"}}'`);
    if (!title.startsWith('the same'))
      await this.#reset(isSticky ? 'rr' : (/\w+/.exec(title)![0] as IpvsScheduler));
    if (title.includes('after C B')) this.#series(2, false);
    if (title.includes('weight 0')) await this.#lab.run('kubectl label pod web-3 app-; sleep 3');
    if (/one each|the same/.test(title))
      return OTHER_CLIENTS.map((ip) => this.#connect(ip)).join(' ');
    const [, many, port] = /(\d+) from port (\d+)/.exec(title) ?? [];
    if (port) this.#port = Number(port);
    const count = isSticky ? 3 : title.includes('after') ? 4 : title.includes('seven') ? 7 : 9;
    const picks = this.#series(Number(many ?? count), title.includes('stays open'));
    await this.#lab.run(`sleep ${title.includes('seven') ? 3 : 0.1}`);
    return picks;
  }

  async output({ host, command }: Block): Promise<string> {
    if (command.startsWith('sleep') && this.#open) {
      this.#send(NODE, this.#open, 'close');
      this.#open = undefined;
    }
    const line = command.replace(/^ping/, 'busybox ping');
    const run = this.#lab.on(host === 'client' ? host : NODE, line);
    // This recording has no exit codes.
    return (await run).replace(/\[exit \d+\]$/, '');
  }

  async #reset(scheduler: IpvsScheduler): Promise<void> {
    const { cluster } = this.#lab;
    cluster.command({ do: 'proxyMode', mode: 'ipvs', scheduler });
    await this.#lab.run('kubectl label pod web-3 app=web; sleep 3');
    // The rates were recorded after one tick of the estimator.
    await this.#lab.run(`sleep ${2.1 - ((cluster.sim.now / SECOND) % 2)}`);
    this.#lab.flushConnections();
    const { last, totals } = cluster.fabric.byName(NODE)!.kernel.balancer.state;
    last.clear();
    totals.clear();
  }

  #series(count: number, keepsFirst: boolean): string {
    return Array.from({ length: count }, (_, i) =>
      this.#connect(CLIENT, keepsFirst && i === 0),
    ).join(' ');
  }

  #connect(src: string, staysOpen = false): string {
    const sent: Tuple = { protocol: 'tcp', src, sport: this.#port++, dst: WEB_IP, dport: 80 };
    const { end, packet } = this.#send(NODE, sent, 'open');
    if (end.end !== 'pod') return end.end === 'rejected' ? 'connect: Connection refused' : end.end;
    this.#send(end.machine, reversed(packet), 'answer');
    if (staysOpen) this.#open = sent;
    else this.#send(NODE, sent, 'close');
    return LETTERS[packet.dst]!;
  }

  #send(machine: string, packet: Tuple, flag: Flag) {
    const { fabric, sim } = this.#lab.cluster;
    const walker = new Walker(fabric, sim.prng, sim.now, { vethUs: 0, natUs: 0, ruleUs: 0 });
    return walker.fly({ from: 'pod', machine }, packet, flag);
  }
}

/** Replays the picks of the schedulers and the commands between them. */
export async function replayIpvs(blocks: readonly Block[]): Promise<readonly Replayed[]> {
  const lab = await PodNetworkLab.create(true, 8080);
  const replay = new IpvsReplay(lab);
  const replayed: Replayed[] = [];
  for (const [i, block] of blocks.entries()) {
    // That list has servers that were added by hand; `kernelTools.test.ts` compares it.
    if (blocks[i - 1]?.command.includes('The order')) continue;
    const [title = '', picks] = block.command.split(/: (.*)/);
    if (block.host !== '') {
      const got = (await replay.output(block))
        .replace(API_SERVICE, '')
        .replace(/(?<=Number of entries: )\d+/, (n) => `${Number(n) - 1}`);
      if (!title.startsWith('sleep')) replayed.push({ ...block, got });
    } else if (picks) {
      const got = await replay.picks(title);
      if (got) replayed.push({ host: 'client', command: title, output: picks, got });
    }
  }
  return replayed;
}
