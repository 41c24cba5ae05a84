import { ArrowRight, Globe } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { useId, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import { kindAndName } from '../../../../protocol/keys.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { showNow } from '../../../base/stores/draftStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { BrowserPage } from './BrowserPage.tsx';
import { pageColors } from './pageColors.ts';
import type { Visited } from './requestStore.ts';
import {
  addressIn,
  namesObject,
  resultOf,
  typeAddress,
  useRequest,
  whyPast,
} from './requestStore.ts';
import { markOf } from './results.ts';
import { SecurityButton, SecurityDetails } from './Security.tsx';
import { visit } from './sending.ts';
import './browser.css';

const ICON = { className: 'ic', size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

function AddressBar({ journey }: { journey: Journey | undefined }) {
  const { t } = useTranslation('request');
  const list = useId();
  const address = useRequest(addressIn);
  const addresses = useRequest((s) => s.addresses);
  return (
    <form
      className="browser-address holds-input"
      onSubmit={(e) => {
        e.preventDefault();
        // The keyboard of a phone would cover the dot, and a clicker's keys would go to the input.
        if (window.matchMedia('(pointer: coarse)').matches || useView.getState().presenting)
          e.currentTarget.querySelector('input')?.blur();
        void visit(address);
      }}
    >
      {journey && <SecurityButton journey={journey} />}
      <input
        className="grow"
        data-id="browser/address"
        aria-label={t('address')}
        placeholder={t('address')}
        title={address}
        list={list}
        value={address}
        inputMode="url"
        enterKeyHint="go"
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        onChange={(e) => typeAddress(e.currentTarget.value)}
      />
      <datalist id={list}>
        {[...new Map(addresses.map((a) => [a.address, a.object]))].map(([value, object]) => (
          <option key={value} value={value}>
            {object && kindAndName(object)}
          </option>
        ))}
      </datalist>
      <Button look="disc" icon={ArrowRight} label={t('open')} type="submit" data-id="visit/open" />
    </form>
  );
}

function Page({ visited, waits }: { visited: Visited | undefined; waits: boolean }) {
  const { t } = useTranslation('request');
  const hasAddress = useRequest((s) => s.addresses.length > 0);
  const isOfObject = useRequest(namesObject);
  const past = useRequest(whyPast);
  const invites = useCan('suggestActions');
  if (waits) return <div className="browser-skeleton" />;
  if (past && visited && 'address' in visited) {
    const { answer, outcome } = resultOf(visited)!;
    return (
      <>
        <p className="dim">
          {t(`past.${past}`, {
            result: answer?.status ?? t(computedKey(`request:result.${outcome}`)),
          })}
        </p>
        {past === 'changed' && (
          <Button
            size="small"
            className="browser-hint"
            data-id="visit/again"
            onClick={() => void visit(visited.address)}
          >
            {t('again')}
          </Button>
        )}
      </>
    );
  }
  if (visited) return <BrowserPage visited={visited} />;
  if (hasAddress)
    return <p className="dim browser-hint">{t(isOfObject ? 'page.open' : 'page.start')}</p>;
  return (
    <p className="dim">
      {t('page.nothing')} {invites && <span className="browser-hint">{t('page.add')}</span>}
    </p>
  );
}

function Status({ visited, waits }: { visited: Visited | undefined; waits: boolean }) {
  const { t } = useTranslation('request');
  const past = useRequest(whyPast);
  if (waits) {
    return (
      <>
        <Mark name="creating" />
        {t('result.pending')}
      </>
    );
  }
  const result = resultOf(visited);
  if (past || !visited || !result) return null;
  const { answer } = result;
  const time = (us: number) =>
    us < 10e6 ? duration(us) : t('seconds', { n: Math.round(us / 1e6) });
  const mark = markOf(result);
  return (
    <>
      <Mark name={mark} />
      <b className={mark}>{answer?.status ?? t('failed')}</b>
      {answer && 'journey' in visited && (
        <span className="dim cut">{time(visited.journey.us)}</span>
      )}
    </>
  );
}

interface Props extends ComponentProps<'section'> {
  /** The page is not shown yet. */
  readonly waits: boolean;
  /** What follows the status. */
  readonly controls?: ReactNode;
}

/** The address bar, the page and the status of the simulated browser. Its children follow them. */
export function BrowserWindow({ waits, controls, children, ...section }: Props) {
  const { t } = useTranslation('request');
  const address = useRequest(addressIn);
  const isOfObject = useRequest(namesObject);
  const visited = useRequest((s) => s.visited);
  const isCurrent = !useRequest(whyPast) && !waits;
  const shown = isCurrent && visited && 'journey' in visited ? visited : undefined;
  const body = (isCurrent && resultOf(visited)?.answer?.body) || '';
  const colors = useMemo(() => pageColors(body), [body]);
  return (
    <section
      data-id="browser"
      data-forwarded={isOfObject || undefined}
      aria-label={t('browser.name')}
      onClickCapture={showNow}
      onInputCapture={showNow}
      {...section}
    >
      <header>
        <p>
          <Globe {...ICON} />
          <b>{t('browser')}</b>
          <span className="dim">{isOfObject ? 'port-forward' : t('browser.outside')}</span>
        </p>
        <AddressBar journey={shown?.address === address ? shown.journey : undefined} />
      </header>
      {shown?.address === address && <SecurityDetails {...shown} />}
      <div
        className="browser-page"
        style={colors}
        data-colored={colors && ''}
        aria-busy={waits}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls
        tabIndex={visited ? 0 : undefined}
      >
        <Page visited={visited} waits={waits} />
      </div>
      <footer>
        <p data-id="browser/status">
          <Status visited={visited} waits={waits} />
        </p>
        {controls}
      </footer>
      {children}
    </section>
  );
}
