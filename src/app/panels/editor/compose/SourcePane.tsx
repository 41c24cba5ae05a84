import { Ban, Info } from 'lucide-react';
import type { PointerEvent } from 'react';
import { memo, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Conversion, Note } from '../../../../clients/compose/Conversion.ts';
import { josa } from '../../../../protocol/josa.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { CodeLine } from './CodeLine.tsx';
import { tieAt } from './tieAt.ts';

interface RowProps {
  readonly n: number;
  readonly text: string;
  readonly notes: readonly Note[] | undefined;
  /** The next line has the same notes, and shows them. */
  readonly isRepeated: boolean;
  readonly tie: number;
  /** The line before has another tie. */
  readonly begins: boolean;
  /** It belongs to a service, whose objects show what works differently. */
  readonly isInService: boolean;
}

const Row = memo(function Row({
  n,
  text,
  notes = [],
  isRepeated,
  tie,
  begins,
  isInService,
}: RowProps) {
  const worded = useWorded();
  const isLeft = notes.some((note) => note.tone === 'left');
  const Icon = isLeft ? Ban : Info;
  return (
    <div
      className={`compare-row ${isLeft ? 'left' : ''} ${begins && tie >= 0 ? 'begins' : ''}`}
      data-line={n}
      data-tie={tie < 0 ? undefined : tie}
    >
      <CodeLine n={n} text={text}>
        {notes.length > 0 && <Icon size={14} strokeWidth={2.25} aria-hidden />}
      </CodeLine>
      {!isRepeated &&
        notes
          .filter(({ tone }) => tone === 'left' || !isInService)
          .map(({ says }) => (
            <p key={says.en} className="compare-note">
              <RichText text={josa(worded(says))} />
            </p>
          ))}
    </div>
  );
});

interface Props {
  readonly name: string;
  readonly text: string;
  readonly conversion: Conversion;
  readonly followed: number;
  readonly onFollow: (service: number) => void;
}

const sentences = (notes: readonly Note[] = []): string => notes.map((note) => note.says.en).join();

/** The Compose file, with each note below its line. The pointer chooses the service that is followed. */
export function SourcePane({
  name,
  text,
  conversion: { services, notes },
  followed,
  onFollow,
}: Props) {
  const { t } = useTranslation('compose');
  const lines = useMemo(() => text.trimEnd().split(/\r?\n/), [text]);
  const byLine = useMemo(() => {
    const found = new Map<number, readonly Note[]>();
    for (const note of notes) found.set(note.line, [...(found.get(note.line) ?? []), note]);
    return found;
  }, [notes]);
  const point = ({ target }: PointerEvent): void => {
    const n = Number((target as Element).closest<HTMLElement>('[data-line]')?.dataset['line']);
    const service = services.findIndex((s) => tieAt(s, n) >= 0);
    if (service >= 0 && tieAt(services[followed]!, n) < 0) onFollow(service);
  };
  return (
    <section className="compare-pane compare-source flex-column" aria-label={t('source')}>
      <header>
        <h2 translate="no">{name}</h2>
        <span className="compare-hint">{t('point')}</span>
      </header>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls */}
      <div className="compare-scroll" tabIndex={0} onPointerMove={point} onPointerDown={point}>
        <div>
          {lines.map((line, i) => (
            <Row
              key={i}
              n={i + 1}
              text={line}
              notes={byLine.get(i + 1)}
              isRepeated={sentences(byLine.get(i + 1)) === sentences(byLine.get(i + 2))}
              isInService={byLine.has(i + 1) && services.some((s) => tieAt(s, i + 1) >= 0)}
              begins={tieAt(services[followed]!, i) !== tieAt(services[followed]!, i + 1)}
              tie={tieAt(services[followed]!, i + 1)}
            />
          ))}
        </div>
      </div>
    </section>
  );
}
