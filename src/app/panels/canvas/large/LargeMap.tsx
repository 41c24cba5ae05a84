import type { KeyboardEvent } from 'react';
import { useDeferredValue } from 'react';
import { useTranslation } from 'react-i18next';
import '../../../base/kit/fields.css';
import {
  LARGE_VIEWS,
  searchLargeView,
  showLargeView,
  useLargeView,
} from '../../../base/stores/largeView.ts';
import { isImeKey } from '../../../../help/search/isImeKey.ts';
import { useWhy } from '../../../base/stores/whyStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { LookInside } from '../drawing/LookInside.tsx';
import { ControlPlaneChips } from './ControlPlaneChips.tsx';
import './large.css';
import { ObjectTable } from './ObjectTable.tsx';
import { ZoneMap } from './ZoneMap.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';
import { openTab } from '../../../base/stores/viewStore.ts';

const SEARCH_MAX = 200;

/** Moves the focus from the search field to its results. */
function enterResults(e: KeyboardEvent<HTMLElement>): void {
  if ((e.key !== 'ArrowDown' && e.key !== 'Enter') || isImeKey(e.nativeEvent)) return;
  e.preventDefault();
  e.currentTarget.closest('section')?.querySelector('table')?.focus();
}

/** Renders a large cluster: its workers by zone, or a list of its objects that can be searched. */
export function LargeMap() {
  const { t } = useTranslation('overview');
  const { view: chosen, search } = useLargeView();
  const walking = useWhy((s) => s.view === 'map');
  // A search from the map looks through all kinds.
  const view = walking ? 'zones' : chosen === 'zones' && search !== '' ? 'all' : chosen;
  const shown = useDeferredValue(view);
  const searched = useDeferredValue(search);
  return (
    <section className="canvas large-map" aria-label={t('canvas:cluster')} data-id="region/cluster">
      <Controls>
        <div className="large-tools">
          <div className="seg" role="radiogroup" aria-label={t('view')}>
            {LARGE_VIEWS.map((v) => (
              <label key={v} className={v === view ? 'on' : ''} data-id={`view/${v}`}>
                <input
                  type="radio"
                  name="large-view"
                  checked={v === view}
                  onChange={() => showLargeView(v, search)}
                />
                {t(`view.${v}`)}
              </label>
            ))}
          </div>
          <span className="fields">
            <input
              type="search"
              data-id="search/objects"
              aria-label={t('search')}
              placeholder={t('search.hint')}
              spellCheck={false}
              maxLength={SEARCH_MAX}
              value={search}
              onChange={(e) => searchLargeView(e.currentTarget.value)}
              onKeyDown={enterResults}
            />
          </span>
        </div>
      </Controls>{' '}
      <div className="large-plane flex-wrap">
        <ControlPlaneChips />
        <Controls>
          {can('seeInside') && <LookInside onPress={() => openTab('controlplane')} />}
        </Controls>
      </div>
      {shown === 'zones' ? <ZoneMap /> : <ObjectTable key={shown} of={shown} search={searched} />}
    </section>
  );
}
