import { SECOND } from '../../../engine/sim/time.ts';
import type { ProgramIo } from '../AsyncPrograms.ts';
import type { SendOrder } from '../Clusters.ts';
import type { Workstation } from '../Workstation.ts';

/** A kubelet starts the container of a changed manifest within this time. */
const START_US = 1.1 * SECOND;

const NOTE = /^not modelled: (?!the log of)/;

/** Waits for the programs of manifests that were changed after `since` to start, and prints the settings that they report as not modelled. */
export async function printStartNotes(
  { transport }: Workstation,
  order: SendOrder,
  { node, since }: { readonly node: string; readonly since: number },
  io: Pick<ProgramIo, 'err' | 'signal'>,
): Promise<void> {
  await transport.sleep(START_US, io.signal);
  const machine = await order({ ask: 'machine', node });
  for (const { id, name, process, createdAt } of machine?.pods.flatMap((p) => p.containers) ?? []) {
    if (!process || createdAt < since) continue;
    const lines = await order({ ask: 'containerLog', node, id });
    for (const { text } of lines) if (NOTE.test(text)) io.err(`${name}: ${text}\n`);
  }
}
