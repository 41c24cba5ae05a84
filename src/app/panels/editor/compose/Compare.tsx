import { Play } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Conversion } from '../../../../clients/compose/Conversion.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { keyIn } from '../../../base/kit/keys.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import './compose.css';
import { stopComparing } from '../../../base/stores/panelPlaces.ts';
import { applyManifests, targetName, useConverted } from './converting.ts';
import type { Earlier } from './earlierEdits.ts';
import { ManifestPane, ServiceChip, useKindWord } from './ManifestPane.tsx';
import { Edits, Unset } from './notices.tsx';
import { SourcePane } from './SourcePane.tsx';
import { Ties } from './Ties.tsx';

const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

function Summary({
  conversion: { services, objects, notes },
  followed,
}: {
  conversion: Conversion;
  followed: number;
}) {
  const { t, i18n } = useTranslation('compose');
  const word = useKindWord();
  const { name, ties } = services[followed]!;
  const kinds = ties.map((tie) => objects[tie.object]!.kind);
  const counted = [...new Set(kinds)].map((kind) =>
    t('kind', {
      kind: word(kind).replace('Claim', 'claim'),
      count: kinds.filter((k) => k === kind).length,
    }),
  );
  const list = new Intl.ListFormat(i18n.language === 'ko' ? 'ko' : 'en-GB').format(counted);
  const count = new Set(notes.flatMap((note) => (note.tone === 'left' ? note.line : []))).size;
  return (
    <>
      <ServiceChip name={name} />
      <output className="prose">
        <RichText text={t('becomes', { name, objects: list })} />{' '}
        {count > 0 ? t('left', { count }) : t('whole')}
      </output>
    </>
  );
}

interface Props {
  readonly file: EditorFile;
  readonly conversion: Conversion;
  readonly earlier: Earlier | undefined;
}

function Comparison({ file, conversion, earlier }: Props) {
  const { t } = useTranslation(['compose', 'editor']);
  const { services } = conversion;
  const [{ followed, isPointed }, follow] = useState({ followed: 0, isPointed: true });
  const room = useRef<HTMLElement>(null);
  useEscape(stopComparing);
  useEffect(() => {
    const fold = room.current!.querySelector<HTMLElement>('.compare-fold[aria-expanded=true]')!;
    fold.parentElement!.scrollIntoView({ block: 'nearest' });
    fold.scrollIntoView({ block: 'nearest' });
    if (document.activeElement?.matches('body, .compare-fold')) fold.focus({ preventScroll: true });
    if (isPointed) return;
    const lines = room.current!.querySelectorAll('.compare-row[data-tie="0"]');
    for (const line of [lines[lines.length - 1], lines[0]])
      line?.scrollIntoView({ block: 'nearest', inline: 'start' });
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- another service has other elements
  }, [followed, isPointed]);
  useEffect(() => {
    const press = (e: KeyboardEvent): void => {
      const target = e.target as Element;
      if (target.closest?.('[role=dialog], [role=menu]')) return;
      const step = target.matches?.('.compare-fold') ? STEPS[e.key] : undefined;
      if (keyIn('page', e) === 'apply') {
        if (!e.repeat) applyManifests();
      } else if (step)
        follow((now) => ({
          followed: Math.min(Math.max(now.followed + step, 0), services.length - 1),
          isPointed: false,
        }));
      else return;
      e.preventDefault();
      e.stopPropagation();
    };
    window.addEventListener('keydown', press, true);
    return () => window.removeEventListener('keydown', press, true);
  }, [services]);
  return (
    <section ref={room} className="compare flex-column fills" aria-label={t('compare')}>
      <div className="compare-both fills">
        <SourcePane
          name={file.name}
          text={file.text}
          conversion={conversion}
          followed={followed}
          onFollow={(i) => follow({ followed: i, isPointed: true })}
        />
        <Ties key={followed} count={services[followed]!.ties.length} />
        <ManifestPane
          name={targetName({ earlier })}
          conversion={conversion}
          followed={followed}
          onFollow={(i) => follow({ followed: i, isPointed: false })}
        />
      </div>
      {earlier && <Edits earlier={earlier} />}
      <Unset file={file} names={conversion.unset} />
      <div className="compare-foot flex-row">
        <Summary conversion={conversion} followed={followed} />
        <span className="compare-hint">{t('notYet')}</span>
        <Button
          className="apply-button due"
          data-id="button/apply"
          title="Ctrl+Enter"
          aria-keyshortcuts="Control+Enter Meta+Enter"
          onClick={applyManifests}
        >
          <Play size={14} fill="currentColor" aria-hidden />
          {t('editor:apply')}
        </Button>
      </div>
    </section>
  );
}

/** The job Compare: a Compose file beside its manifests, with each service tied to what it became. */
export function Compare() {
  const converted = useConverted();
  if (!converted || 'mistake' in converted.result) return null;
  const { file, result, earlier } = converted;
  return <Comparison file={file} conversion={earlier?.conversion ?? result} earlier={earlier} />;
}
