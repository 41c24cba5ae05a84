import { useTranslation } from 'react-i18next';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import type { StorageFacts } from './facts/StorageFacts.ts';
import { StoragePicture } from './StoragePicture.tsx';
import type { StorageFields } from './traits.ts';

/** Where the data lives, on a slide or at the end of a run. */
export function RunStorage({
  facts: read,
  other,
  place,
  isBefore,
  picture: { choices },
}: DrawingProps<StorageFacts, StorageFields>) {
  const { t } = useTranslation('storage');
  const worded = useWorded();
  // A rule such as "lost on restart" would answer the slide's question.
  const facts = isBefore ? { ...read, isUnexplained: true, isAsked: true } : read;
  const whatIf = facts.whatIf.find(({ event }) => event === choices?.whatIf);
  return (
    <StoragePicture
      telling={{ facts, whatIf, t, worded }}
      other={other}
      box={place.box}
      path={choices?.path}
    />
  );
}
