import { ProfilesButton } from '../../panels/profiles/ProfilesButton.tsx';
import { useLive } from '../../base/stores/liveStore.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { useView } from '../../base/stores/viewStore.ts';
import { Clock } from './clock/Clock.tsx';
import { KeysButton } from './keys/KeysButton.tsx';
import { PaceChoice } from './PaceChoice.tsx';
import { ProxyMenu } from './ProxyMenu.tsx';
import { ScenarioMenu } from './ScenarioMenu.tsx';

function Controls() {
  const isOwn = useLive((s) => s.connection === 'off');
  return (
    <div className="details-bar flex-wrap">
      <div className="details-cluster flex-row">
        {isOwn && <ProfilesButton />}
        {isOwn && <ScenarioMenu />}
      </div>
      <PaceChoice />
      <Clock hasSpeed={false} />
      <div className="details-end flex-row">
        <ProxyMenu />
        <KeysButton />
      </div>
    </div>
  );
}

/** The controls that Details adds. Their row takes its room from the map or the terminal, so that no control moves. */
export function DetailsBar() {
  if (!useView((s) => s.details)) return null;
  return (
    <Guard what="strip">
      <Controls />
    </Guard>
  );
}
