import { join } from 'node:path';
import { API_GOLDEN } from './api.ts';
import { CILIUM_GOLDEN } from './cilium.ts';
import { CONTROLLER_GOLDEN } from './controller.ts';
import { acceptOutcomes, COPIES, readExpected, violations } from './expectedList.ts';
import type { Comparison, GoldenKind } from './GoldenKind.ts';
import type { Outcome } from './replayKind.ts';
import { replayKind } from './replayKind.ts';
import { SCHEDULER_GOLDEN } from './scheduler.ts';
import { copyGolden, goldenNames, readGolden } from './goldenFiles.ts';
import { KUBECTL_GOLDEN } from './kubectl.ts';
import { POD_NETWORK_GOLDEN } from './podnetwork.ts';
import { PROGRAMS_GOLDEN } from './programs.ts';
import { PROXY_GOLDEN } from './proxy.ts';
import { TRACES_GOLDEN } from './traces.ts';

/** The collections that can be replayed, in the order in which they are run. */
const KINDS: readonly GoldenKind[] = [
  API_GOLDEN,
  SCHEDULER_GOLDEN,
  PROXY_GOLDEN,
  CILIUM_GOLDEN,
  POD_NETWORK_GOLDEN,
  PROGRAMS_GOLDEN,
  TRACES_GOLDEN,
  CONTROLLER_GOLDEN,
  KUBECTL_GOLDEN,
];

function short(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length > 600 ? `${text.slice(0, 600)} …` : text;
}

function printDifference(key: string, result: Comparison): void {
  if (result.equal) return;
  console.log(`✗ ${key}: ${result.path}`);
  console.log(`    expected ${short(result.expected)}\n    got      ${short(result.got)}`);
}

function report(kind: string, outcomes: readonly Outcome[], quiet: boolean): void {
  const areas = new Map<string, { equal: number; all: number }>();
  for (const o of outcomes) {
    const a = areas.get(o.area) ?? { equal: 0, all: 0 };
    areas.set(o.area, { equal: a.equal + (o.result.equal ? 1 : 0), all: a.all + 1 });
    if (quiet) continue;
    for (const result of o.result.commands ?? [o.result])
      printDifference(`${kind}/${o.name}`, result);
  }
  if (areas.size > 1) for (const [a, n] of areas) console.log(`  ${a}: ${n.equal} of ${n.all}`);
  const equal = outcomes.filter((o) => o.result.equal).length;
  console.log(`${kind}: ${equal} of ${outcomes.length} cases equal`);
  const commands = outcomes.flatMap((o) => o.result.commands ?? []);
  if (commands.length === 0) return;
  console.log(`  ${commands.filter((c) => c.equal).length} of ${commands.length} commands equal`);
}

/** Arguments: `[KIND [PREFIX]] [--ratchet] [--accept]`; see e2e/recordings/golden/README.md. */
async function main(args: readonly string[]): Promise<void> {
  const [only, prefix = ''] = args.filter((a) => !a.startsWith('--'));
  const ratchet = args.includes('--ratchet');
  const accept = args.includes('--accept');
  const root = ratchet ? COPIES : (process.env['KUBARIUM_GOLDEN'] ?? COPIES);
  for (const golden of KINDS.filter((k) => only === undefined || k.kind === only)) {
    const { kind } = golden;
    const folder = join(root, kind);
    const isWanted = (name: string): boolean => name.startsWith(prefix);
    for (const name of accept ? goldenNames(folder).filter(isWanted) : [])
      await golden.accept?.(name, readGolden(folder, name));
    const outcomes = await replayKind(golden, folder, isWanted);
    report(kind, outcomes, ratchet);
    if (golden.summary) console.log(`  ${golden.summary()}`);
    if (accept) {
      for (const { name } of outcomes) copyGolden(folder, join(COPIES, kind), name);
      acceptOutcomes(kind, outcomes);
    }
    const broken = ratchet ? violations(kind, outcomes, readExpected(), prefix) : [];
    for (const line of broken) console.log(`✗ ${line}`);
    if (ratchet ? broken.length > 0 : outcomes.some((o) => !o.result.equal)) process.exitCode = 1;
  }
}

await main(process.argv.slice(2));
