import { Search } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { isImeKey } from '../../../../help/search/isImeKey.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { findInDiagram, setFinding, useDiagram } from './diagramStore.ts';
import { matchesOf } from './matches.ts';
import { goTo } from './presses.ts';
import { isLarge } from '../applicationStatus.ts';

/** Finds things by name or label, once there are too many to see at full size. */
export function Find() {
  const { t } = useTranslation('diagram');
  const query = useDiagram((s) => s.query);
  const count = useApplication((s) => (s.facts ? matchesOf(s.facts, query).length : 0));
  const areMany = useApplication(({ facts }) => isLarge(facts));
  const isUsed = useDiagram((s) => s.isFinding) || query !== '';
  if (!areMany && !isUsed) return null;
  const goToFirst = (): void => {
    const [first] = matchesOf(useApplication.getState().facts!, query);
    if (first) goTo(first);
  };
  return (
    <label className="dg-find" data-used={isUsed || undefined}>
      <Search size={15} aria-hidden />
      <input
        type="search"
        data-id="diagram/find"
        aria-label={t('find')}
        placeholder={t('find')}
        value={query}
        onFocus={() => setFinding(true)}
        onBlur={() => setFinding(false)}
        onChange={(e) => findInDiagram(e.target.value)}
        onKeyDown={(e) => e.key === 'Enter' && !isImeKey(e.nativeEvent) && goToFirst()}
      />
      {query.trim() !== '' && <span>{t('found', { n: count })}</span>}
    </label>
  );
}
