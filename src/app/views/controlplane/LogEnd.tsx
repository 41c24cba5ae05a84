import { useTranslation } from 'react-i18next';
import type { EntryView, MemberView } from '../../../protocol/controlPlane.ts';

function stateOf(e: EntryView): 'missing' | 'doomed' | 'committed' | 'open' {
  if (e.term === 0) return 'missing';
  if (e.doomed) return 'doomed';
  return e.committed ? 'committed' : 'open';
}

/** The newest entries of a member's log, a cell each; the same indexes for all members. */
export function LogEnd({ member }: { readonly member: MemberView }) {
  const { t } = useTranslation('controlplane');
  return (
    <ol className="log" aria-label={t('log')}>
      {member.log.map((e) => {
        const state = stateOf(e);
        const what = e.what === '' ? t('entry.empty') : e.what;
        const text = t(`entry.${state}`, { index: e.index, term: e.term, what });
        return (
          <li key={e.index} className={state} title={text} aria-label={text}>
            {String(e.index % 100).padStart(2, '0')}
          </li>
        );
      })}
    </ol>
  );
}
