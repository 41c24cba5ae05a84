import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ImageNote } from '../../../../protocol/imageAnswers.ts';
import { literal, literals } from '../../../../protocol/markup.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useCommandsRun } from '../../../base/stores/useCommandsRun.ts';
import type { Diagnostic, Repair } from '../diagnostics/Diagnostic.ts';
import { imageFields } from './imageFields.ts';

/** A note about an image, at its line. */
export type PlacedNote = ImageNote & { readonly line: number };

function correction({ image, line }: PlacedNote, corrected: string) {
  return (text: string): string => {
    const field = imageFields(text).find((one) => one.image === image && one.line === line);
    return field ? text.slice(0, field.at) + corrected + text.slice(field.at + image.length) : text;
  };
}

/** Looks up the images of a manifest. Those that cannot be pulled, here or in a real cluster, become diagnostics. */
export function useImageNotes(text: string): {
  readonly standIns: readonly PlacedNote[];
  readonly diagnostics: readonly Diagnostic[];
  /** The first image that would run if it were described. */
  readonly unknown: string | undefined;
} {
  const { t } = useTranslation('images');
  const fields = useMemo(() => imageFields(text), [text]);
  const images = [...new Set(fields.map(({ image }) => image))];
  // The questions must not delay the first picture.
  const isDue = useTime(({ now }) => now > 0) && images.length > 0;
  const notes = useAsked(isDue ? { ask: 'imageNotes', images } : undefined, 0).value;
  const noted = notes?.map(({ image }) => image) ?? [];
  const entries = useAsked(
    noted.length > 0 ? { ask: 'imageEntries', images: noted } : undefined,
    useCommandsRun(),
  ).value;
  return useMemo(() => {
    const standIns: PlacedNote[] = [];
    const diagnostics: Diagnostic[] = [];
    let unknown: string | undefined;
    for (const { image, line } of entries ? fields : []) {
      const index = notes?.findIndex((one) => one.image === image) ?? -1;
      if (index < 0) continue;
      const note = { ...notes![index]!, line };
      const { kind, meant } = note;
      if (kind === 'standIn' || kind === 'private' || entries![index]?.description) {
        standIns.push(note);
        continue;
      }
      if (kind === 'noTag' || kind === 'missing') unknown ??= image;
      const corrected = meant && meant + image.slice(image.replace(/[:@][^/]*$/, '').length);
      const repair: Repair | undefined = corrected
        ? {
            do: 'edit',
            label: t('correct', { meant: literal(corrected) }),
            edited: correction(note, corrected),
          }
        : undefined;
      const sentence = t(`note.${kind}`, literals({ image, meant }));
      diagnostics.push({
        code: 'image',
        group: 'note',
        tone: 'amber',
        line,
        word: image,
        sentence,
        repair,
      });
    }
    return { standIns, diagnostics, unknown };
  }, [fields, notes, entries, t]);
}
