import { literals } from '../../../../protocol/markup.ts';
import type { PodInside } from '../../../../protocol/podInside.ts';
import { translate } from '../../../base/kit/translate.ts';
import { podSentence } from './podSentence.ts';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { PictureEntry, PictureSource } from '../../../base/picture/PictureEntry.ts';
import { readApplication } from '../readApplication.ts';
import { withFates } from './withFates.ts';
import { shownAt } from '../../../base/picture/shownAt.ts';
import type { PodFields } from './traits.ts';

async function readPod({ order, picture }: Pick<PictureSource<PodFields>, 'order' | 'picture'>) {
  const { key } = await readApplication(order, picture.subject ?? '');
  return order({ ask: 'podInside', key });
}

function countFates(pod: PodInside | undefined) {
  const files = (pod ? [...pod.containers, ...pod.volumes] : []).flatMap(
    (place) => place.files.first,
  );
  const count = (wanted: string): number => files.filter(({ fate }) => fate === wanted).length;
  return { keptFiles: count('kept'), lostFiles: count('gone') };
}

/** The Pod before an action, and the uids of all Pods. */
interface Earlier {
  readonly pod: PodInside | undefined;
  readonly uids: readonly unknown[];
}

interface Ended {
  /** The Pod with which the action has replaced the subject, and what became of the files. */
  readonly successor: PodInside;
}

const PLACE = shownAt(
  { view: 'application', show: 'pod' },
  { subject: 'subject', select: 'select' },
);

/** Inside a Pod, with what the action did to its files. */
export const entry: PictureEntry<PodInside | undefined, PodFields, Earlier, Ended> = {
  open: PLACE.open,
  current: ({ subject }) => ({ show: undefined, inside: subject }),
  async begin(source) {
    const { objects } = await source.order({ ask: 'inventory', kinds: ['Pod'] });
    return { pod: await readPod(source), uids: objects.map(({ metadata }) => metadata?.uid) };
  },
  async end({ order, picture, before }) {
    if (!before?.pod) return {};
    const { uid, namespace, name, workload } = before.pod;
    const old = await order({ ask: 'podInside', key: `Pod/${namespace}/${name}` });
    const pod = old?.uid === uid ? undefined : await readPod({ order, picture });
    const isSuccessor = pod?.workload === workload && !before.uids.includes(pod.uid);
    return isSuccessor ? { successor: withFates(pod, before.pod) } : {};
  },
  async read(source) {
    const { action, before } = source;
    const pod = await readPod(source);
    return (!action.isBefore && action.successor) || (pod && withFates(pod, before?.pod));
  },
  values: (pod) => ({ ...countFates(pod), status: pod?.status ?? 'none' }),
  sentence(pod, { subject }) {
    if (!pod) return absentSentence(subject);
    const { keptFiles, lostFiles } = countFates(pod);
    if (lostFiles > 0)
      return translate('runPicture:filesGone', { lostFiles, count: keptFiles + lostFiles });
    const { keys, params } = podSentence(pod);
    return keys.map((key) => translate(`pod:${key}`, literals(params))).join(' ');
  },
  drawing: async () => (await import('./RunPod.tsx')).RunPod,
  live: async () => (await import('./PodInside.tsx')).PodInside,
};
