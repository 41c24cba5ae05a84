import { startNote } from '../../engine/api/core/pod/startNote.ts';
import { templateOf } from '../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { Workstation } from './Workstation.ts';

/** The notes that each terminal has already printed. */
const printed = new WeakMap<Workstation, Set<string>>();

/** Returns the new notes about probes that may kill a real container during its start. */
export async function startHints(
  w: Workstation,
  written: readonly KubeObject[],
): Promise<readonly string[]> {
  const pods = written
    .flatMap((object) => templateOf(object) ?? [])
    .filter(({ spec }) =>
      [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].some(
        (container) => container.startupProbe ?? container.livenessProbe,
      ),
    );
  if (pods.length === 0) return [];
  const known = printed.get(w) ?? new Set();
  const risks = (await w.order?.({ ask: 'startRisks', pods })) ?? [];
  const notes = risks.map((risk) => `note: ${startNote(risk)}\n`);
  printed.set(w, new Set([...known, ...notes]));
  return notes.filter((note) => !known.has(note));
}
