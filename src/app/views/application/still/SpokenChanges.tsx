import { kindAndName } from '../../../../protocol/keys.ts';
import type { Changes } from '../diagram/layout/Changes.ts';
import { spokenChanges } from '../diagram/layout/changeText.ts';
import { useWording } from '../diagram/useWording.ts';

/** The marks of a still diagram, for screen readers. */
export function SpokenChanges({ changes }: { readonly changes: Changes }) {
  const { t } = useWording(false);
  const sentences = [...changes.objects].map(
    ([key, change]) => `${kindAndName(key)}: ${spokenChanges(change, { t, changes })}.`,
  );
  return sentences.length > 0 && <p className="sr">{sentences.join(' ')}</p>;
}
