import { ChevronDown } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { IconButton } from '../../../base/kit/Button.tsx';
import { useBrowserRequested } from '../../../base/stores/browserRequested.ts';
import { usePanes } from '../../../base/stores/paneStore.ts';
import type { Drafting } from '../diagram/states.ts';
import { useLoad } from '../load/loadStore.ts';
import { BrowserWindow } from './BrowserWindow.tsx';
import { followTerminal } from './followTerminal.ts';
import { player } from './JourneyPlayer.ts';
import { addressIn, isUnderWay, showRepeated, useRequest } from './requestStore.ts';
import { TaskButtons } from './TaskButtons.tsx';
import { useAddresses } from './useAddresses.ts';
import { useBrowserNeeded } from './useBrowserNeeded.ts';
import { useWireLevel } from './useWireLevel.ts';

interface Props {
  readonly isLow: boolean;
  /** It is only an address bar, whose page opens on request. */
  readonly isBar: boolean;
  readonly drafting: Drafting | undefined;
}

function DockedWindow({ isLow, isBar, drafting }: Props) {
  const { t } = useTranslation('request');
  const address = useRequest(addressIn);
  const visited = useRequest((s) => s.visited);
  const own = visited && 'journey' in visited ? visited.journey : undefined;
  const waits = useRequest((s) => s.sending === 'browser' || (s.journey === own && isUnderWay(s)));
  const isUnused = !useBrowserRequested() && !isBar && !visited && !waits;
  const element = useRef<HTMLElement>(null);
  const isNeeded = useBrowserNeeded(isLow, drafting?.draft.facts);
  useWireLevel(element, isUnused && isNeeded);
  // A lesson's screen has its buttons in the browser's tab.
  const hasTabs = usePanes(({ visible }) => visible.length > 0);
  const [isOpen, setOpen] = useState(false);
  return (
    <BrowserWindow
      ref={element}
      className="browser-window surface"
      hidden={!isNeeded}
      data-unused={isUnused || undefined}
      data-blank={address === '' || undefined}
      data-open={
        isOpen || (visited && 'problem' in visited && address.includes(visited.host)) || undefined
      }
      waits={waits}
      controls={
        isBar &&
        visited && (
          <IconButton
            icon={ChevronDown}
            size="small"
            label={t('page.show')}
            data-id="browser/page"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          />
        )
      }
    >
      {!hasTabs && <TaskButtons />}
      {drafting?.is === 'shown' && <p className="browser-draft prose">{t('page.draft')}</p>}
    </BrowserWindow>
  );
}

/** A browser outside of the cluster. It is one line until it is used, and shows an answer when the dot has brought it back. */
export function Browser(props: Props) {
  const isInTab = usePanes(({ visible }) => visible.includes('browser'));
  useAddresses();
  const repeated = useLoad(({ load }) => (load?.pod === '' ? load.address : undefined));
  const hasEnded = useLoad(({ load }) => load?.stoppedAt !== 0);
  useEffect(() => {
    showRepeated(repeated, hasEnded);
  }, [repeated, hasEnded]);
  useEffect(() => {
    return player.attach();
  }, []);
  useEffect(() => {
    return followTerminal();
  }, []);
  // It stays mounted without its window, because it also follows the requests of Pods.
  return isInTab ? <div className="browser-window" hidden /> : <DockedWindow {...props} />;
}
