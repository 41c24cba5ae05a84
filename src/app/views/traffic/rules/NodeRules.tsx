import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../../protocol/questions.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { ConnectionWay } from './ConnectionWay.tsx';
import { filterGroups, lineCount } from './filterGroups.ts';
import { RuleGroup } from './RuleGroup.tsx';

/** Lines that are drawn at most: the rest is found by searching. */
const LINES_MAX = 400;

function Head({ rules }: { rules: NonNullable<Answers['rules']> }) {
  const { t } = useTranslation('lab');
  const { t: say } = useTranslation('frame');
  const { mode, running, fullSyncs, partialSyncs } = rules;
  return (
    <p>
      <b>{mode === '' ? 'kube-proxy' : `kube-proxy, ${mode}`}</b>{' '}
      {mode !== '' && say(`mode.${mode}`)}{' '}
      <span className="dim">
        {running ? t('syncs', { full: fullSyncs, partial: partialSyncs }) : t('proxyDown')}
      </span>
    </p>
  );
}

interface Props {
  readonly node: string;
  readonly rules: NonNullable<Answers['rules']>;
  readonly search: string;
}

/** Renders kube-proxy's rules in a node's kernel and the path of new connections. */
export function NodeRules({ node, rules, search }: Props) {
  const { t } = useTranslation('lab');
  const [followed, follow] = useState(0);
  const version = `${node} ${rules.fullSyncs} ${rules.partialSyncs} ${rules.mode}`;
  const { value: groups = [] } = useAsked({ ask: 'rulesExplained', node }, version);
  const found = useMemo(() => filterGroups(groups, search, LINES_MAX), [groups, search]);
  const { judged, matched } = rules;
  const chosen = judged[followed] ?? judged[0];
  const all = lineCount(groups);
  const shown = lineCount(found);
  return (
    <>
      <Head rules={rules} />
      {rules.mode === '' && <p className="dim">{t('noRules')}</p>}
      {search === '' && all > 0 && (
        <ConnectionWay judged={judged} groups={groups} chosen={chosen} onChoose={follow} />
      )}
      {rules.omitted ? (
        <p className="dim">{t('rulesOmitted', { n: formatNumber(rules.omitted) })}</p>
      ) : null}
      {shown < all && <p className="dim">{t('linesShown', { shown, all })}</p>}
      {found.map((g) => (
        <RuleGroup
          key={`${g.table} ${g.name}`}
          group={g}
          matched={matched}
          lit={chosen?.lines ?? []}
          decided={chosen?.decided ?? ''}
        />
      ))}
    </>
  );
}
