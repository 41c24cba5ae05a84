import type { LectureStep } from '../../../lessons/lecture/Lecture.ts';
import type { Variables } from '../../../lessons/variables.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { readLosses } from '../../base/picture/losses.ts';
import { readNamespaces } from '../../base/picture/readNamespaces.ts';
import type { ViewFacts, ViewFields } from '../../base/picture/ViewProps.ts';
import type { Journey } from '../../../protocol/journey.ts';
import { LIT_NAMES } from '../../../lessons/lecture/picture.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import { readService } from './still/readService.ts';

interface Reading {
  /** Is called after the step's actions. Returns the facts for the slides before and after them. */
  readonly finish: (vars: Variables) => Promise<Record<'before' | 'after', Partial<ViewFacts>>>;
}

async function readPods(order: SendOrder) {
  const { objects } = await order({ ask: 'scene', kinds: ['Pod'] });
  return objects.map(({ metadata: { uid = '', name = '', ownerReferences } = {} }) => ({
    uid,
    name,
    owner: ownerReferences?.[0]?.uid ?? '',
  }));
}

/** The newest request is looked for among this many packets. */
const PACKETS_MAX = 4000;

async function readJourney(order: SendOrder): Promise<Journey> {
  const rows = await order({ ask: 'trace', kinds: ['packet', 'lost'], limit: PACKETS_MAX });
  const roots = [...new Set(rows.map((row) => row.root))].filter(Boolean).sort((a, b) => b - a);
  for (const root of roots) {
    const journey = await order({ ask: 'journey', root });
    if (journey?.stops.length) return journey;
  }
  throw new Error('stop needs a request, but none has been sent');
}

/** Throws if a name is not a part, a node or a zone. Nodes can be added by steps, so the schema cannot tell. */
async function checkLit(light: readonly string[], order: SendOrder): Promise<void> {
  const names = light.filter((name) => !LIT_NAMES.includes(name) && !name.includes('/'));
  if (names.length === 0) return;
  const { objects } = await order({ ask: 'scene', kinds: ['Node'] });
  const known = new Set(
    objects.flatMap(({ metadata }) =>
      [metadata?.name, metadata?.labels?.['topology.kubernetes.io/zone']].filter(Boolean),
    ),
  );
  const unknown = names.find((name) => !known.has(name));
  if (unknown)
    throw new Error(`light: ${unknown} is not one of ${[...known, ...LIT_NAMES].join(', ')}`);
}

/** Starts to read what a step's picture needs besides the cluster's rows. Call it before the step's actions. */
export async function readPicture(
  step: LectureStep | ViewFields,
  order: SendOrder,
  manifest: (name: string) => Promise<string>,
): Promise<Reading> {
  if (!('view' in step)) return { finish: async () => ({ before: {}, after: {} }) };
  const file = step.file ? await manifest(step.file) : undefined;
  const losses = step.view === 'members' ? await readLosses(step.members, order) : [];
  const readListed = async () => (step.view === 'profiles' ? readNamespaces(order) : []);
  const listed = await readListed();
  const had = step.view === 'objects' ? await readPods(order) : [];
  // The actions of a recorded step change with its neighbours, so its picture must not depend on them.
  const isRecorded = 'at' in step && step.at !== undefined;
  const readSuccessor =
    step.inside && !isRecorded
      ? await (await import('./pod/followFiles.ts')).followFiles(step.inside, order)
      : undefined;
  return {
    async finish(vars) {
      const { light, select } = filledPicture(step, vars);
      await checkLit(light, order);
      const service = step.view === 'service' ? await readService(order, select) : undefined;
      const has = step.view === 'objects' ? await readPods(order) : [];
      const journey = step.stop ? await readJourney(order) : undefined;
      const gonePods = had.filter((pod) => !has.some(({ uid }) => uid === pod.uid));
      const created = has.filter((pod) => !had.some(({ uid }) => uid === pod.uid));
      const both = { file, losses, service };
      return {
        before: { ...both, listed, markedPods: gonePods.map((pod) => pod.uid) },
        after: {
          ...both,
          listed: await readListed(),
          journey,
          gonePods,
          successor: await readSuccessor?.(),
          markedPods: created.map((pod) => pod.uid),
        },
      };
    },
  };
}
