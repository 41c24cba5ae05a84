import { PodNetworkLab, WEB_IP } from '../PodNetworkLab.ts';
import type { Comparison, GoldenKind } from './GoldenKind.ts';
import { replayIpvs } from './podnetworkIpvs.ts';
import type { Block, Replayed } from './podnetworkText.ts';
import { blocksOf, modelledText, steadyText } from './podnetworkText.ts';

let shared: Promise<PodNetworkLab> | undefined;
const tally = { whole: 0, empty: 0 };

const isCapture = ({ command }: Block): boolean => command.startsWith('tcpdump');

/** The recorder started all captures before a file's first command, and printed them afterwards. */
async function replayCommands(
  name: string,
  blocks: readonly Block[],
): Promise<readonly Replayed[]> {
  const lab = await (shared ??= PodNetworkLab.create());
  lab.cluster.command({ do: 'podNetwork', backend: name.startsWith('vxlan') ? 'vxlan' : 'routes' });
  await lab.serveBy(/same-node|hairpin/.test(name) ? 'web-1' : 'web-2');
  lab.flushConnections();
  if (/\/(worker|pod)-/.test(name)) {
    // These files show the neighbours that the recorder's earlier requests had left.
    await lab.on('client', `curl 10.244.5.3; curl ${WEB_IP}`);
    await lab.on('web-1', `curl ${WEB_IP}`);
  }
  // The recorder wrote the rules again, which resets their counters.
  for (const { kernel } of lab.cluster.kernels) kernel.log.clear();
  const captures = blocks.filter(isCapture);
  const starts = captures.map(
    ({ host, command }, i) =>
      `${lab.lineFor(host, `timeout 7 ${command}`)} > /tmp/${i} 2> /dev/null &`,
  );
  await lab.run(`${starts.join(' ')} sleep 1`);
  const replayed: Replayed[] = [];
  for (const block of blocks) {
    const { host, command } = block;
    if (host === '') await lab.serveBy('web-1');
    else if (isCapture(block))
      replayed.push({ ...block, got: await lab.run(`wait; cat /tmp/${captures.indexOf(block)}`) });
    else {
      if (command.includes('traceroute')) await lab.run('sleep 3');
      if (command.includes('tcpdump'))
        await lab.run(lab.lineFor('client', '(sleep 2; ping -c 1 10.244.2.2) > /dev/null 2>&1 &'));
      replayed.push({ ...block, got: await lab.on(host, command) });
    }
  }
  return replayed;
}

function compare({ host, command, output, got: printed }: Replayed): Comparison {
  if (steadyText(command, output) === steadyText(command, printed)) {
    tally.whole++;
    if (printed === '') tally.empty++;
  }
  const [expected, got] = [output, printed].map((text) => modelledText(command, text));
  return expected === got
    ? { equal: true }
    : { equal: false, path: `${host}$ ${command}`, expected, got };
}

/** What the network tools printed on a real kernel. */
export const POD_NETWORK_GOLDEN: GoldenKind = {
  kind: 'podnetwork',
  isCase: (name) => name !== 'ipvs/cost',
  areaOf: (name) => name.split('/')[0]!,
  async runCase(name, json) {
    const blocks = blocksOf(json as readonly string[]);
    const replayed = await (name === 'ipvs/picks'
      ? replayIpvs(blocks)
      : replayCommands(name, blocks));
    const commands = replayed.map(compare);
    return { ...(commands.find((c) => !c.equal) ?? { equal: true }), commands };
  },
  summary: () =>
    `${tally.whole} of them as whole texts (${tally.empty} empty), the others in the modelled fields`,
};
