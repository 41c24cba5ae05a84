import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { WhySubject } from '../../../../protocol/answers.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { revealLine } from '../../../base/stores/editorStore.ts';
import type { WhyPlace } from '../../../base/stores/whyStore.ts';
import { lightNodeFacts, showWhyAs, useWhy } from '../../../base/stores/whyStore.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useLitLines } from '../../../panels/editor/text/useLitLines.ts';
import { usePodLines } from './usePodLines.ts';

type WhyCell = NonNullable<Answers['whyCell']>;
type Fact = WhyCell['facts'][number];

const NO_FACTS: readonly Fact[] = [];

/** Returns each Pod fact's line in the editor's file, or 0 if it is not from that file. */
function useLines(facts: readonly Fact[]): readonly number[] {
  const name = useWhy((s) => s.name);
  const fields = useMemo(() => facts.map((fact) => fact.field ?? ''), [facts]);
  const lines = usePodLines(name, fields);
  return useMemo(
    () => facts.map((fact, index) => (fact.of === 'pod' && fact.field ? (lines[index] ?? 0) : 0)),
    [lines, facts],
  );
}

/** While a cell is open, its lines are lit in the editor and its node's facts on the map. */
function useLight(facts: readonly Fact[], lines: readonly number[], node: string): void {
  const { t } = useTranslation('why');
  const lit = useMemo(() => [...new Set(lines.filter((line) => line > 0))], [lines]);
  useLitLines(lit, 'blue');
  useEffect(() => {
    const own = facts.filter((f) => f.of === 'node');
    const words = own.map((f) => `${f.value} ${t(`fact.${f.what}`, { name: f.name })}`);
    lightNodeFacts({ node, facts: words });
    return () => {
      lightNodeFacts(undefined);
    };
  }, [facts, node, t]);
}

function FactLine({ fact, node, line }: { fact: Fact; node: string; line: number }) {
  const { t } = useTranslation('why');
  return (
    <>
      <dt className={`fact of-${fact.of}`}>{fact.value}</dt>
      <dd>
        {line > 0 && (
          <Button look="link" onClick={() => revealLine(line)}>
            {t('line', { line })}
          </Button>
        )}
        {fact.of === 'node' && (
          <Button look="link" title={t('onMap')} onClick={() => showWhyAs('map')}>
            {node}
          </Button>
        )}{' '}
        {t(`fact.${fact.what}`, { name: fact.name })}
      </dd>
    </>
  );
}

function Formula({ cell }: { cell: WhyCell }) {
  const { t } = useTranslation('why');
  return (
    <div className="formula divided">
      {cell.lines.map((l) => (
        <div key={l.label}>
          <span className="label side-text">
            {t(`label.${l.label}`, { defaultValue: l.label })}
          </span>
          <span className="mono">
            {l.tokens.map((token, i) =>
              typeof token === 'string' ? (
                token
              ) : (
                <b key={i} className={`fact of-${cell.facts[token.fact]!.of}`}>
                  {token.value}
                </b>
              ),
            )}
          </span>
          <b className="result">{l.value}</b>
        </div>
      ))}
    </div>
  );
}

function Head({ cell }: { cell: WhyCell }) {
  const { t } = useTranslation('why');
  const { raw, normalized, weight, reasons } = cell;
  if (cell.point === 'filter') {
    return (
      <p className={reasons.length > 0 ? 'verdict bad' : 'verdict'}>
        {reasons.length > 0 ? reasons.join(', ') : t('passes')}
      </p>
    );
  }
  return (
    <p className="verdict">
      <b>{(normalized ?? 0) * (weight ?? 1)}</b> {t('points', { raw, normalized, weight })}
    </p>
  );
}

/** Renders the plugin's result at scheduling time, if it differs from the current one. */
function Then({ cell }: { cell: WhyCell }) {
  const { t } = useTranslation('why');
  const d = useWhy((s) => (s.time === 'then' ? s.answer?.decision : undefined));
  const own = d?.scores.find((s) => s.plugin === cell.plugin);
  const points = own?.normalized[d?.feasible.indexOf(cell.node) ?? -1];
  if (cell.point !== 'score' || points === undefined || points === cell.normalized) return null;
  return (
    <p className="why-then side-text code-block">
      {t('wasThen', { points: points * (own?.weight ?? 1) })}
    </p>
  );
}

/** The open cell: its formula with this Pod's and this node's numbers, and where they come from. */
export function CellPane({ subject, place }: { subject: WhySubject; place: WhyPlace }) {
  const { t } = useTranslation('why');
  const { value: cell, asking } = useAsked({ ask: 'whyCell', of: subject, ...place }, subject);
  const facts = cell?.facts ?? NO_FACTS;
  const lines = useLines(facts);
  useLight(facts, lines, place.node);
  if (!cell) return <p className="dim">{asking ? '' : t('noCell')}</p>;
  return (
    <section className="why-pane" aria-label={`${place.plugin}, ${place.node}`}>
      <p className="dim">
        {place.node} › {place.plugin}
      </p>
      <Head cell={cell} />
      <Then cell={cell} />
      {cell.lines.length > 0 && (
        <>
          <h3>{t('formula')}</h3>
          <Formula cell={cell} />
        </>
      )}
      {cell.facts.length > 0 && (
        <>
          <h3>{t('facts')}</h3>
          <dl className="facts">
            {facts.map((f, i) => (
              <FactLine
                key={`${f.what} ${f.name} ${f.value}`}
                fact={f}
                node={place.node}
                line={lines[i]!}
              />
            ))}
          </dl>
        </>
      )}
      <p className="dim small">{t('asNow')}</p>
    </section>
  );
}
