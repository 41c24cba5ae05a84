import { useTranslation } from 'react-i18next';
import { Card } from '../../../base/kit/Card.tsx';
import { WholeNames } from '../../../base/kit/RichText.tsx';
import { YamlLine } from '../../../base/kit/YamlLine.tsx';
import { alignTables } from './alignTables.ts';
import type { Evidence, Row } from './Evidence.ts';
import './evidence.css';

/** One line of a card. The sign of a change is text, so it survives copying and printing without color. */
export function EvidenceRow({ is, row }: { is: Evidence['is']; row: Row }) {
  const { kind, text, isCut, omitted } = row;
  const isYaml = is === 'yaml' && kind !== 'heading';
  const plain = kind === 'command' ? <WholeNames text={text} /> : text;
  return (
    <span className="evidence-row pre-wrap" data-row={omitted ? 'count' : kind}>
      {isYaml && <b>{kind === 'added' ? '+ ' : kind === 'removed' ? '- ' : '  '}</b>}
      {isYaml && kind === 'same' ? <YamlLine text={text} /> : plain}
      {isCut && <span className="evidence-cut" />}
      {'\n'}
    </span>
  );
}

/** A command with its output, or lines of YAML, in a width of `columns` characters. */
export function EvidenceCard({ card, columns }: { card: Evidence; columns: number }) {
  const { t } = useTranslation('lecture');
  const { is, isPending } = card;
  const rows = card.rows.map((row) =>
    row.omitted ? { ...row, text: t('linesNotShown', { count: row.omitted }) } : row,
  );
  return (
    <Card
      as="pre"
      className="evidence-card"
      translate="no"
      data-id={`evidence/${is}`}
      data-pending={isPending || undefined}
    >
      {[...alignTables(rows, columns).entries()].map(([i, row]) => (
        <EvidenceRow key={i} {...{ is, row }} />
      ))}
    </Card>
  );
}
