import type { Worded } from '../../../../protocol/problems.ts';
import type { StorageAnswer } from '../../../../protocol/storage.ts';
import { wordingLanguage } from '../../../base/kit/translate.ts';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { PictureEntry, PictureSource } from '../../../base/picture/PictureEntry.ts';
import { shownAt } from '../../../base/picture/shownAt.ts';
import { translateIn } from '../../../base/picture/translateIn.ts';
import { readApplication } from '../readApplication.ts';
import { causeOf } from './facts/causeOf.ts';
import { storageCaption } from './facts/storageCaption.ts';
import { holdsFiles, resolveRows, type StorageFacts } from './facts/StorageFacts.ts';
import { countFates } from './facts/withDiskFates.ts';
import { aboutPath, readStorage } from './readStorage.ts';
import type { StorageFields } from './traits.ts';
import { typedWhatIfs } from './typedWhatIfs.ts';

async function readSubject(
  { order, picture }: Pick<PictureSource<StorageFields>, 'order' | 'picture'>,
  before?: StorageAnswer,
) {
  const { key } = await readApplication(order, picture.subject ?? '');
  return aboutPath(order, await readStorage(order, key, before), picture.choices?.path);
}

interface Ended {
  /** Where the data lived before the action, with the files of that moment. */
  readonly earlierStorage: StorageAnswer | undefined;
}

const worded = ({ en, ko }: Worded): string => (wordingLanguage() === 'ko' ? ko : en);

/** Where the data of a Pod, a workload, a claim, a volume or a StorageClass lives. */
export const entry: PictureEntry<
  StorageFacts | undefined,
  StorageFields,
  StorageAnswer | undefined,
  Ended
> = {
  ...shownAt({ view: 'application', show: 'storage' }, { subject: 'subject' }),
  begin: readSubject,
  end: async ({ before }) => ({ earlierStorage: before }),
  read: ({ action, ...source }) =>
    readSubject(source, action.isBefore ? undefined : action.earlierStorage),
  values(facts) {
    const rows = facts ? resolveRows(facts) : [];
    const seeing = rows.filter(({ row, disk }) => row.via && row.isMounted && holdsFiles(disk));
    const volume = rows.find(({ claim }) => claim?.phase === 'Bound')?.volume;
    return {
      ...(facts ? countFates(facts) : { keptFiles: 0, lostFiles: 0 }),
      podsWithFiles: new Set(seeing.map(({ pod }) => pod)).size,
      status: facts?.pods.at(-1)?.status ?? 'none',
      boundVolume: volume?.name ?? 'none',
      capacity: volume?.size ?? 'none',
      cause: facts ? causeOf(facts).cause : 'none',
    };
  },
  unexplained: (facts) => facts && { ...facts, whatIf: [], isUnexplained: true },
  sentence(facts, { subject, choices }) {
    if (!facts) return absentSentence(subject);
    const whatIf = facts.whatIf.find(({ event }) => event === choices?.whatIf);
    return storageCaption({ facts, whatIf, worded, t: translateIn('storage') });
  },
  whatIf: (facts) => (facts ? typedWhatIfs(facts, translateIn('storage')) : []),
  drawing: async () => (await import('./RunStorage.tsx')).RunStorage,
  live: async () => (await import('./StorageView.tsx')).StorageView,
};

declare global {
  interface TextFiles {
    storage: typeof import('./storage.en.json');
  }
}
