import { ChevronRight, Lightbulb } from 'lucide-react';
import { useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { shortImageName } from '../../../../engine/api/core/pod/ownCode.ts';
import { literals } from '../../../../protocol/markup.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { revealLine } from '../../../base/stores/editorStore.ts';
import { codeFields } from './codeFields.ts';
import type { PlacedNote } from './useImageNotes.ts';
import { DescribeButton } from '../../describe/DescribeButton.tsx';
import { useImageEntry } from '../../describe/useImageEntry.ts';
import '../../../base/kit/imageNote.css';
import './standIns.css';

/** A note about an image, or about the program that runs a container's own code. */
interface Note extends Omit<PlacedNote, 'kind'> {
  readonly kind: PlacedNote['kind'] | 'code';
  readonly program?: string;
}

function Hint({ image, kind, meant, program, line }: Note) {
  const { t } = useTranslation('images');
  const entry = useImageEntry(image);
  const value = entry?.description;
  const shown = value && kind !== 'private' ? 'described' : kind;
  return (
    <li className="editor-note">
      <Lightbulb size={16} aria-hidden />
      <div className="image-hint">
        <Button look="link" onClick={() => revealLine(line)}>
          {t('line', { ns: 'editor', line })}
        </Button>{' '}
        <RichText text={t(`note.${shown}`, literals({ image, value, meant, program }))} />{' '}
        <DescribeButton entry={entry} />
      </div>
    </li>
  );
}

/** The link below the notes on images. With several images it unfolds them, because each has its own form. */
export function DescribeLink({
  images,
  unfold,
}: {
  images: readonly string[];
  unfold?: () => void;
}) {
  const { t } = useTranslation('images');
  const entry = useImageEntry(images[0]!);
  return (
    <div className="stand-ins-link">
      {images.length === 1 ? (
        <DescribeButton entry={entry} />
      ) : (
        <Button look="link" onClick={unfold}>
          {t('describeSeveral')}
        </Button>
      )}
    </div>
  );
}

/** Lists in one folded line all of a manifest that runs as a stand-in. */
export function StandIns({ text, notes }: { text: string; notes: readonly PlacedNote[] }) {
  const { t } = useTranslation('images');
  const played = new Set(notes.map(({ image }) => image));
  const code = useMemo(() => codeFields(text), [text]).filter(({ image }) => !played.has(image));
  const all = [...notes, ...code.map((field) => ({ ...field, kind: 'code' }) as const)].sort(
    (a, b) => a.line - b.line,
  );
  const names = [
    ...[...played].map((image) => shortImageName(image)),
    ...code.map((c) => c.container),
  ];
  const summary = code.length === 0 ? 'standIns' : 'ownPrograms';
  const images = [...new Set([...played, ...code.map((c) => c.image)])];
  const folded = useRef<HTMLDetailsElement>(null);
  const unfold = (): void => {
    folded.current!.open = true;
    folded.current!.querySelector<HTMLElement>('[aria-haspopup]')?.focus();
  };
  if (all.length === 0) return null;
  return (
    <>
      <details className="stand-ins" ref={folded}>
        <summary className="flex-row" data-id="editor/stand-ins" title={names.join(', ')}>
          <ChevronRight size={14} aria-hidden />
          <span className="cut">
            {t(summary, { count: names.length })} <code>{names.join(', ')}</code>
          </span>
        </summary>
        <ul aria-label={t('hints')}>
          {all.map((note, index) => (
            <Hint key={`${index} ${note.image}`} {...note} />
          ))}
        </ul>
      </details>
      <DescribeLink images={images} unfold={unfold} />
    </>
  );
}
