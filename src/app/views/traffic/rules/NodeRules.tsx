import { use, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { ExplainedGroup, RulesAnswer } from '../../../../protocol/networkAnswers.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { filterGroups, lineCount } from './filterGroups.ts';
import { RuleLine } from './RuleLine.tsx';
import type { Line } from './wayLines.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';

/** Lines that are drawn at most: the rest is found by searching. */
const LINES_MAX = 400;

function Head({ rules: { mode, running, fullSyncs, partialSyncs } }: { rules: RulesAnswer }) {
  const { t } = useTranslation('kernel');
  if (mode === '') return <p className="dim">{t('noRules')}</p>;
  const down = mode === 'ebpf' ? 'agentDown' : 'proxyDown';
  return (
    <p>
      <b>{mode === 'ebpf' ? 'ebpf-agent' : `kube-proxy, ${mode}`}</b>{' '}
      {t(computedKey(`frame:mode.${mode}`))}{' '}
      <span className="dim">
        {running ? t('syncs', { full: fullSyncs, partial: partialSyncs }) : t(down)}
      </span>
    </p>
  );
}

interface Props {
  readonly rules: RulesAnswer;
  readonly groups: readonly ExplainedGroup[];
  readonly search: string;
  readonly chosen: Line | undefined;
}

/** Renders the maps and rules in a node's kernel, by chain, set, map or virtual server. */
export function NodeRules({ rules, groups, search, chosen }: Props) {
  const { t } = useTranslation('kernel');
  const { hasControls } = use(PicturePlace);
  const found = useMemo(() => filterGroups(groups, search, LINES_MAX), [groups, search]);
  const [all, shown] = [lineCount(groups), lineCount(found)];
  const isCut = chosen && search === '' && !found.some((g) => g.lines.includes(chosen));
  const isEbpf = rules.mode === 'ebpf';
  const leftovers = isEbpf ? 'leftovers.ebpf' : 'leftovers';
  const lineFor = (line: Line) => {
    const count = rules.matched[line.id] ?? 0;
    const note = count > 0 ? t('matched', { count }) : undefined;
    return <RuleLine key={line.id} line={line} isChosen={line === chosen} note={note} />;
  };
  return (
    <>
      {isCut && <ul>{lineFor(chosen)}</ul>}
      <Head rules={rules} />
      {(rules.hasLeftovers || (hasControls && !isEbpf && rules.mode !== '')) && (
        <p className="dim" data-id="rules/cleanup">
          <RichText text={t(rules.hasLeftovers ? leftovers : 'cleanup')} />
        </p>
      )}
      {rules.omitted > 0 && (
        <p className="dim">{t('rulesOmitted', { n: formatNumber(rules.omitted) })}</p>
      )}
      {shown < all && <p className="dim rules-filtered">{t('linesShown', { shown, all })}</p>}
      {found.map(({ table, name, head, lines, isLeftover }) => (
        <section key={`${table} ${name}`} className="rule-group">
          <h3>
            <span className="mono">{name}</span>{' '}
            <span className="dim">{isLeftover ? t('leftover', { table }) : table}</span>
          </h3>
          <p className="dim">{t(computedKey(`rules:${head.id}`), head.params)}</p>
          <ol>{lines.map(lineFor)}</ol>
        </section>
      ))}
    </>
  );
}
