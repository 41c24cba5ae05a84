import type { Puzzle } from '../../../protocol/problems.ts';
import { USUAL_FAULTS } from '../../../course/scenarios/faults/catalogue.ts';
import { KUBECTL } from '../../../course/scenarios/faults/addonEdits.ts';
import { COREDNS_FAULTS } from '../../../course/scenarios/faults/coreDns.ts';
import type { UsualFault } from '../../../course/scenarios/faults/UsualFault.ts';
import { forNode } from '../../../course/scenarios/faults/UsualFault.ts';
import { Shell } from '../../../clients/terminal/Shell.ts';
import { buttonConfig, clusters } from '../../base/session/clusters.ts';
import { followPuzzle } from '../../base/session/followPuzzle.ts';
import { session } from '../../base/session/session.ts';
import { sessionTransport } from '../../base/session/transport.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { beginTyping } from '../../base/stores/panelPlaces.ts';

/** Returns the faults of a machine and of the add-ons. A control-plane node also has those of a worker. */
export function faultsOn(isControlPlane: boolean): readonly UsualFault[] {
  return USUAL_FAULTS.filter(
    ({ on, breaks }) => isControlPlane || on === 'worker' || !breaks.join().includes('{node}'),
  );
}

/** Returns one entry at random. */
export function oneOf<T>(all: readonly T[]): T {
  return all[Math.floor(Math.random() * all.length)]!;
}

/** Runs lines until one fails, and returns its errors. */
export async function runAll(
  lines: readonly string[],
  background: boolean,
): Promise<string | undefined> {
  const transport = sessionTransport({ run: true, hurry: true, background });
  const shell = new Shell(transport, { config: buttonConfig(), clusters });
  let errors = '';
  const err = (text: string): void => void (errors += text);
  const io = { out: () => undefined, err, clear: () => undefined };
  for (const line of lines) {
    if ((await shell.run(`${line}\n`, io, new AbortController().signal)) !== 0) return errors;
  }
  return undefined;
}

function mark(
  step: 'begin' | 'puzzle' | 'mend' | 'end' | 'reveal',
  fault: string,
  machine: string,
) {
  return session.order({ ask: 'command', command: { do: 'break', step, fault, machine } });
}

/** Shows the cause of a puzzle from now on. */
export async function reveal({ fault, machine }: Pick<Puzzle, 'fault' | 'machine'>): Promise<void> {
  await mark('reveal', fault, machine);
  await followPuzzle();
}

/** Causes a fault as one step of Undo. Resolves to the errors of a command that has failed. */
export async function breakIt(
  { id, breaks, backend }: UsualFault,
  machine: string,
  isPuzzle: boolean,
): Promise<string | undefined> {
  await mark(isPuzzle ? 'puzzle' : 'begin', id, machine);
  await followPuzzle();
  if (backend) await session.order({ ask: 'command', command: { do: 'podNetwork', backend } });
  const lines = breaks.map((line) => forNode(line, machine));
  const errors = await runAll(lines, isPuzzle).finally(() => mark('end', id, machine));
  if (errors !== undefined && isPuzzle) await reveal({ fault: id, machine });
  else if (isPuzzle) beginTyping();
  return errors;
}

/** Causes the first fault of CoreDNS, or repairs the given one, as one step of Undo. Resolves to the errors. */
export async function switchDns(toMend: string | undefined): Promise<string | undefined> {
  const fault = COREDNS_FAULTS.find(({ id }) => id === toMend);
  const machine = readCluster().machines[0]!;
  if (!fault) return breakIt(COREDNS_FAULTS[0]!, machine, false);
  // Without an API server the repair would fail, and yet count as done.
  const errors = await runAll([`${KUBECTL} get deployment coredns`], true);
  if (errors !== undefined) return errors;
  await mark('mend', fault.id, machine);
  return runAll(fault.mends, false).finally(() => mark('end', fault.id, machine));
}
