import { Square, Waves } from 'lucide-react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { stopLoad } from '../../../base/session/actions.ts';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { director } from '../../../base/stores/Director.ts';
import { isForwarded, parseAddress, urlOf } from '../request/address.ts';
import { player } from '../request/JourneyPlayer.ts';
import { coverBrowser, showRepeated, showVisited } from '../request/requestStore.ts';
import { curlArguments, visit } from '../request/sending.ts';
import { BrowserStatus, LoadMeter } from './LoadMeter.tsx';
import { PER_SECOND, useLoad } from './loadStore.ts';
import './load.css';

const COVER = { Page: LoadMeter, Status: BrowserStatus };

/** An address that cannot be opened is visited once, so that the browser says why. */
async function startLoad(typed: string): Promise<void> {
  const address = parseAddress(typed);
  if (typeof address !== 'string' && isForwarded(address))
    return showVisited({ problem: 'forwardLimit', host: address.host });
  if (typeof address === 'string' || !(await curlArguments(address))) return visit(typed);
  player.clear();
  const curl = ['curl', urlOf(address)];
  const command = { do: 'load', command: curl, perSecond: PER_SECOND } as const;
  await session.order({ ask: 'command', command });
  director.play();
}

/** Starts and stops the browser's load, and shows it in the browser while it runs. */
export function LoadButton({ address }: { readonly address: string }) {
  const { t } = useTranslation('appLoad');
  const isFromPod = useLoad(({ load }) => load?.stoppedAt === 0 && load.pod !== '');
  const runs = useCluster((s) => s.load) && !isFromPod;
  const repeated = useLoad(({ load }) => (load?.pod === '' ? load.address : undefined));
  const hasEnded = useLoad(({ load }) => load?.stoppedAt !== 0);
  useEffect(() => {
    coverBrowser(runs ? COVER : undefined);
  }, [runs]);
  useEffect(() => {
    showRepeated(repeated, hasEnded);
  }, [repeated, hasEnded]);
  const Icon = runs ? Square : Waves;
  return (
    <Button
      size="small"
      icon={Icon}
      className="load-button"
      data-id="browser/load"
      data-runs={runs || undefined}
      title={runs ? t('stopHint') : t('loadHint', { rate: PER_SECOND })}
      onClick={() => (runs ? stopLoad() : void startLoad(address))}
    >
      {t(runs ? 'stop' : 'load')}
    </Button>
  );
}
