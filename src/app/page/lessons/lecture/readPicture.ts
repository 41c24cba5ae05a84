import type { LectureStep } from '../../../../lessons/lecture/Lecture.ts';
import type { Variables } from '../../../../lessons/variables.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { readLosses } from './measures.ts';
import { readEntrance } from './readEntrance.ts';
import { readNamespaces } from './readNamespaces.ts';
import type { Slide } from './Slide.ts';

interface Reading {
  /** Is called after the step's actions. Returns the facts for the slides before and after them. */
  readonly finish: (vars: Variables) => Promise<Record<'before' | 'after', Partial<Slide>>>;
}

async function readPods(order: SendOrder) {
  const { objects } = await order({ ask: 'scene', kinds: ['Pod'] });
  return objects.map(({ metadata: { uid = '', name = '', ownerReferences } = {} }) => ({
    uid,
    name,
    owner: ownerReferences?.[0]?.uid ?? '',
  }));
}

/** Starts to read what a step's picture needs besides the cluster's rows. Call it before the step's actions. */
export async function readPicture(
  step: LectureStep,
  order: SendOrder,
  manifest: (name: string) => Promise<string>,
): Promise<Reading> {
  if (!('view' in step)) return { finish: async () => ({ before: {}, after: {} }) };
  const file = step.file ? await manifest(step.file) : undefined;
  const losses = step.view === 'members' ? await readLosses(step.members, order) : [];
  const readListed = async () => (step.view === 'profiles' ? readNamespaces(order) : []);
  const listed = await readListed();
  const had = step.view === 'objects' ? await readPods(order) : [];
  return {
    async finish() {
      const has = step.view === 'objects' ? await readPods(order) : [];
      const entrance = step.view === 'service' ? await readEntrance(order) : undefined;
      const gonePods = had.filter((pod) => !has.some(({ uid }) => uid === pod.uid));
      const created = has.filter((pod) => !had.some(({ uid }) => uid === pod.uid));
      const both = { file, losses, entrance };
      return {
        before: { ...both, listed, markedPods: gonePods.map((pod) => pod.uid) },
        after: {
          ...both,
          listed: await readListed(),
          gonePods,
          markedPods: created.map((pod) => pod.uid),
        },
      };
    },
  };
}
