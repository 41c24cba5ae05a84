import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import { GROUPED_NODES_MIN } from '../../../../protocol/scheduling.ts';
import { RowTable } from '../../../base/draw/RowTable.tsx';
import { BEST } from './Board.ts';
import type { NodeResult, Picture } from './Picture.ts';
import { groupsOf } from './Picture.ts';
import { podName } from './podName.ts';
import type { Score } from './scores.ts';

const COLUMNS = ['node', 'verdict', 'score', 'parts'] as const;

/** Returns one row for each node; for many nodes, the best ones and one row for each group of the others. */
function rowsOf(picture: Picture): readonly (readonly NodeResult[])[] {
  if (picture.nodes.length < GROUPED_NODES_MIN) return picture.nodes.map((n) => [n]);
  const best = picture.ranked.slice(0, BEST);
  const others = groupsOf(picture).map((g) => g.nodes.filter((n) => !best.includes(n)));
  return [...best.map((n) => [n]), ...others.filter((nodes) => nodes.length > 0)];
}

/** The facts of a decision for screen readers. */
export function FactsTable({ picture }: { picture: Picture }) {
  const { t } = useTranslation('schedule');
  const verdictOf = (n: NodeResult): string => {
    if (!n.refusal)
      return t(
        n === picture.winner ? 'verdict.chosen' : computedKey(`schedule:verdict.${n.verdict}`),
      );
    const { status, finding } = n.refusal;
    const subject = finding.kind === 'resources' ? '' : finding.subject;
    const victims = n.victims.length > 0 && t('victims', { count: n.victims.length });
    const disks = (picture.disks ?? [])
      .filter(({ node }) => node === n.name)
      .map(({ claim }) => t('disk.here', { claim }));
    const parts = [
      ...status.reasons,
      subject,
      ...disks,
      victims,
      ...n.victims.map((v) => podName(v)),
    ];
    return parts.filter(Boolean).join(', ');
  };
  const partsOf = ({ rows, same }: Score): string =>
    [...rows.map((row) => `${t(`topic.${row.topic}`)} ${row.points}`), `${t('same')} ${same}`].join(
      ', ',
    );
  const rows = rowsOf(picture).map(({ 0: node, length: count }) => {
    const score = count === 1 ? node!.score : undefined;
    const name = count > 1 ? t('nodes', { count }) : node!.name;
    return [name, verdictOf(node!), score?.total, score && partsOf(score)];
  });
  return (
    <div className="sr">
      <RowTable columns={COLUMNS.map((column) => t(`column.${column}`))} rows={rows} />
    </div>
  );
}
