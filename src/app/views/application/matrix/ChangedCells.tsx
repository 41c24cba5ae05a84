import { ChevronRight } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { ReachCell, ReachChanges, ReachParty } from '../../../../protocol/reach.ts';
import { PartyName } from './PartyName.tsx';
import { PassageIcon } from './PassageIcon.tsx';
import { cellText } from './wording.ts';
import './reach.css';

function distinct(parties: readonly ReachParty[]): readonly ReachParty[] {
  return [...new Map(parties.map((party) => [party.key, party])).values()];
}

function Change({ before, after }: { before?: ReachCell; after: ReachCell }) {
  const { t } = useTranslation('reach');
  const was = before ? cellText(t, before, true) : t('changes.new');
  const label = t('changes.cell', { before: was, after: cellText(t, after, true) });
  return (
    <span className={`flex-row reach-cell ${after.passage}`} title={label}>
      <span className="sr">{label}</span>
      <span className="reach-before" aria-hidden>
        {before && cellText(t, before)}
      </span>
      {before && <ChevronRight size={12} aria-hidden />}
      <PassageIcon passage={after.passage} />
      <span aria-hidden>{cellText(t, after)}</span>
    </span>
  );
}

/** The part of a Namespace's matrix that an Apply would change. */
export function ChangedCells({ namespace, changes }: ReachChanges) {
  const { t } = useTranslation('reach');
  const columns = distinct(changes.map((change) => change.to));
  const byKeys = new Map(changes.map((change) => [`${change.from.key} ${change.to.key}`, change]));
  const title = t('changes.title', { count: changes.length, namespace });
  return (
    <section className="reach-changes" aria-label={title}>
      <h3>{title}</h3>
      <table className="reach-matrix">
        <thead>
          <tr>
            <th scope="col" className="reach-corner fine-print">
              {t('corner')}
            </th>
            {columns.map((to) => (
              <th key={to.key} scope="col">
                <PartyName party={to} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {distinct(changes.map((change) => change.from)).map((from) => (
            <tr key={from.key}>
              <th scope="row">
                <PartyName party={from} />
              </th>
              {columns.map((to) => {
                const change = byKeys.get(`${from.key} ${to.key}`);
                return (
                  <td key={to.key}>
                    {change ? (
                      <Change {...change} />
                    ) : (
                      <span className="reach-cell same flex-row">{t('changes.same')}</span>
                    )}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
