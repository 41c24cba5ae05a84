/* oxlint-disable jsx-a11y/prefer-tag-over-role -- the options of this combobox are links, which a select cannot contain */
import { Search } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isImeKey } from '../../../../help/search/isImeKey.ts';
import { loadSearch } from '../../../../help/search/loadSearch.ts';
import type { SearchIndex } from '../../../../help/search/SearchIndex.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { Fault } from '../../../base/kit/Fault.tsx';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useHelpAllowed } from '../../../base/stores/useHelpAllowed.ts';
import { ResultLink } from './ResultLink.tsx';
import './search.css';
import { setSearchQuery, useSearch } from './searchStore.ts';

const EXAMPLES = ['pending', 'rollout', 'dns', 'taint', 'lecture'] as const;
const MOVES: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

const optionId = (at: number): string => `search-result-${at}`;

function useSearchIndex() {
  const [index, setIndex] = useState<SearchIndex>();
  const [error, setError] = useState<unknown>();
  useEffect(() => {
    if (error === undefined) fetchLate(loadSearch).then(setIndex, setError);
  }, [error]);
  return { index, error, retry: () => setError(undefined) };
}

/** Suggests queries while the field is empty or nothing matches. */
function Examples({ query, onChoose }: { query: string; onChoose: (query: string) => void }) {
  const { t } = useTranslation('search');
  return (
    <div className="search-examples flex-column">
      {query && <b className="cut">{t('none', { query })}</b>}
      <p>{t(query ? 'none.advice' : 'about')}</p>
      <div className="flex-wrap">
        {EXAMPLES.map((id) => (
          <Button key={id} onClick={() => onChoose(t(`example.${id}`))}>
            {t(`example.${id}`)}
          </Button>
        ))}
      </div>
    </div>
  );
}

/** Searches the experiments, lessons, lectures, examples and the manual. */
export function SearchDialog({ onClose }: { onClose: () => void }) {
  const { t, i18n } = useTranslation('search');
  const language = i18n.language === 'ko' ? 'ko' : 'en';
  const { index, error, retry } = useSearchIndex();
  const typed = useSearch((search) => search.query);
  const query = typed.trim();
  const isHelpAllowed = useHelpAllowed();
  const results = useMemo(
    () => index?.find(query, language, isHelpAllowed) ?? [],
    [index, query, language, isHelpAllowed],
  );
  const hasResults = results.length > 0;
  const [active, setActive] = useState(0);
  const field = useRef<HTMLInputElement>(null);
  const ask = (text: string): void => {
    setSearchQuery(text);
    setActive(0);
    field.current?.focus();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (isImeKey(event.nativeEvent) || !hasResults) return;
    const move = MOVES[event.key];
    if (!move && event.key !== 'Enter') return;
    event.preventDefault();
    const next = (active + (move ?? 0) + results.length) % results.length;
    const option = document.getElementById(optionId(next));
    setActive(next);
    if (move) option?.scrollIntoView({ block: 'nearest' });
    else option?.click();
  };
  const withoutResults = query && !index ? <Loading /> : <Examples query={query} onChoose={ask} />;
  return (
    <Dialog className="search-dialog" title={t('title')} onClose={onClose}>
      <label className="search-field flex-row">
        <Search size={18} strokeWidth={1.75} aria-hidden />
        <input
          ref={field}
          role="combobox"
          aria-label={t('title')}
          aria-autocomplete="list"
          aria-expanded={hasResults}
          aria-controls={hasResults ? 'search-results' : undefined}
          aria-activedescendant={hasResults ? optionId(active) : undefined}
          aria-describedby="search-note"
          placeholder={t('placeholder')}
          autoCapitalize="off"
          autoComplete="off"
          enterKeyHint="go"
          spellCheck={false}
          value={typed}
          onChange={(event) => ask(event.target.value)}
          onKeyDown={onKeyDown}
        />
      </label>
      {results[0]?.isWeak && (
        <p className="search-weak">
          <b>{t('weak')}</b> {t('weak.advice')}
        </p>
      )}
      {hasResults && (
        // A new list for each query starts scrolled to the top.
        <div
          key={query}
          id="search-results"
          className="search-results"
          role="listbox"
          aria-label={t('results')}
          tabIndex={-1}
        >
          {results.map((result, at) => (
            <ResultLink
              key={at}
              id={optionId(at)}
              result={result}
              role="option"
              aria-selected={at === active}
              tabIndex={-1}
              onPointerMove={() => setActive(at)}
              onClick={onClose}
            />
          ))}
        </div>
      )}
      {error === undefined ? (
        !hasResults && withoutResults
      ) : (
        <Fault what="late" error={error} onAgain={retry} />
      )}
      <footer className="dim">
        <span id="search-note" className="grow">
          {t('newTab')}
        </span>
        <output>
          {index && query && t(results[0]?.isWeak ? 'partial' : 'count', { count: results.length })}
        </output>
      </footer>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
