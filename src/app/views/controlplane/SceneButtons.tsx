import { Play } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { ControlPlaneView } from '../../../protocol/controlPlane.ts';
import { Button } from '../../base/kit/Button.tsx';
import { electionAt } from '../scenes/election/entry.ts';
import { evenFor, evenSource } from '../scenes/even/evenSource.ts';
import { takeoverAt } from '../scenes/lease/entry.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { lastElection, lastTakeover } from './reigns.ts';
import { Controls } from '../../base/draw/Controls.tsx';

/** Renders the buttons that open scenes. Only the recorded past can be replayed. */
export function SceneButtons({ view }: { readonly view: ControlPlaneView }) {
  const { t } = useTranslation('controlplane');
  const since = useCluster((s) => (view.replayable && s.past ? s.past.from : Infinity));
  const elected = lastElection(view, since);
  const taken = lastTakeover(view, since);
  const even = evenFor(view.voters);
  const scenes = [
    ...(elected === undefined ? [] : [{ id: 'election' as const, source: electionAt(elected) }]),
    ...(taken === undefined ? [] : [{ id: 'lease' as const, source: takeoverAt(taken) }]),
    { id: 'even' as const, source: evenSource },
  ];
  return (
    <Controls>
      <div className="scenes flex-wrap">
        {scenes.map(({ id, source }) => (
          <Button
            key={id}
            icon={Play}
            data-id={`button/scene-${id}`}
            onClick={() => director.scenes.open(() => source.load())}
          >
            {t(`scene.${id}`, { odd: even - 1, even })}
          </Button>
        ))}
      </div>
    </Controls>
  );
}
