import { ProfilesButton } from '../profiles/ProfilesButton.tsx';
import { useCluster } from '../stores/clusterStore.ts';
import { Brand } from './Brand.tsx';
import { Clock } from './clock/Clock.tsx';
import { PaceChoice } from './PaceChoice.tsx';
import { PageButtons } from './PageButtons.tsx';
import { PastNote } from './PastNote.tsx';
import { ProxyMenu } from './ProxyMenu.tsx';
import { ScenarioMenu } from './ScenarioMenu.tsx';
import { Transport } from './Transport.tsx';
import { withTexts } from '../i18n/withTexts.ts';
import { late } from '../kit/late.tsx';
import { useLive } from '../stores/liveStore.ts';

const LiveBadge = late(
  withTexts(['live'], async () => (await import('../live/LiveBadge.tsx')).LiveBadge),
);

/** Name, profile and scenario; transport, pace and clock; proxy mode and what concerns the page. */
export function Bar() {
  const past = useCluster((s) => s.past?.inPast === true);
  const live = useLive((s) => s.connection !== 'off');
  return (
    <header className="bar">
      <Brand name />
      <span className="sep" />
      {live ? (
        <LiveBadge />
      ) : past ? (
        <PastNote />
      ) : (
        <>
          <ProfilesButton />
          <ScenarioMenu />
        </>
      )}
      <span className="grow" />
      <Transport />
      <PaceChoice />
      <Clock />
      <span className="grow" />
      <ProxyMenu />
      <PageButtons />
    </header>
  );
}
