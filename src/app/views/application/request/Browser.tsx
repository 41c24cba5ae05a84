import { ArrowRight, ChevronDown, Globe } from 'lucide-react';
import { useEffect, useId, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import { kindAndName } from '../../../../protocol/keys.ts';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { useCan } from '../../../base/stores/permissions.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { LoadButton } from '../load/LoadButton.tsx';
import { BrowserPage } from './BrowserPage.tsx';
import { followTerminal } from './followTerminal.ts';
import { player } from './JourneyPlayer.ts';
import { pageColors } from './pageColors.ts';
import type { Visited } from './requestStore.ts';
import {
  addressIn,
  isUnderWay,
  namesObject,
  resultOf,
  typeAddress,
  useRequest,
  whyPast,
} from './requestStore.ts';
import { markOf } from './results.ts';
import { SecurityButton, SecurityDetails } from './Security.tsx';
import { visit } from './sending.ts';
import { useAddresses } from './useAddresses.ts';
import { useBrowserNeeded } from './useBrowserNeeded.ts';
import { useWireLevel } from './useWireLevel.ts';
import { useBrowserRequested } from '../../../base/stores/browserRequested.ts';
import { showNow } from '../../../base/stores/draftStore.ts';
import type { Drafting } from '../diagram/states.ts';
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
          <Button size="small" data-id="visit/again" onClick={() => void visit(visited.address)}>
            {t('again')}
          </Button>
        )}
      </>
    );
  }
  if (visited) return <BrowserPage visited={visited} />;
  if (hasAddress) return <p className="dim">{t(isOfObject ? 'page.open' : 'page.start')}</p>;
  return (
    <p className="dim">
      {t('page.nothing')} {invites && t('page.add')}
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

interface Props {
  readonly isLow: boolean;
  /** It is only an address bar, whose page opens on request. */
  readonly isBar: boolean;
  readonly drafting: Drafting | undefined;
}

/** A browser outside of the cluster. It is one line until it is used, and shows an answer when the dot has brought it back. */
export function Browser({ isLow, isBar, drafting }: Props) {
  const { t } = useTranslation('request');
  const cover = useRequest((s) => s.cover);
  const address = useRequest(addressIn);
  const isOfObject = useRequest(namesObject);
  const visited = useRequest((s) => s.visited);
  const own = visited && 'journey' in visited ? visited.journey : undefined;
  const waits = useRequest((s) => s.sending === 'browser' || (s.journey === own && isUnderWay(s)));
  const isCurrent = !useRequest(whyPast) && !waits && !cover;
  const shown = isCurrent && visited && 'journey' in visited ? visited : undefined;
  const body = (isCurrent && resultOf(visited)?.answer?.body) || '';
  const colors = useMemo(() => pageColors(body), [body]);
  const isUnused = !useBrowserRequested() && !isBar && !visited && !waits && !cover;
  const element = useRef<HTMLElement>(null);
  // It stays mounted while hidden, because it also follows the requests of Pods.
  const isNeeded = useBrowserNeeded(isLow, drafting?.draft.facts);
  useWireLevel(element, isUnused && isNeeded);
  const [isOpen, setOpen] = useState(false);
  useAddresses();
  useEffect(() => {
    return player.attach();
  }, []);
  useEffect(() => {
    return followTerminal();
  }, []);
  return (
    <section
      ref={element}
      className="browser-window surface"
      data-id="browser"
      hidden={!isNeeded}
      data-forwarded={isOfObject || undefined}
      data-unused={isUnused || undefined}
      data-blank={address === '' || undefined}
      data-open={
        isOpen || (visited && 'problem' in visited && address.includes(visited.host)) || undefined
      }
      aria-label={t('browser.name')}
      onClickCapture={showNow}
      onInputCapture={showNow}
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
        {cover ? <cover.Page /> : <Page visited={visited} waits={waits} />}
      </div>
      <footer>
        <p data-id="browser/status">
          {cover ? <cover.Status /> : <Status visited={visited} waits={waits} />}
        </p>
        {isBar && (visited ?? cover) && (
          <IconButton
            icon={ChevronDown}
            size="small"
            label={t('page.show')}
            data-id="browser/page"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          />
        )}
        <LoadButton address={address} />
      </footer>
      {drafting?.is === 'shown' && <p className="browser-draft prose">{t('page.draft')}</p>}
    </section>
  );
}
