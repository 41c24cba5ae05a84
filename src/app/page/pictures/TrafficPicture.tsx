import { parseKey } from '../../../protocol/keys.ts';
import { panelLayouts } from '../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../base/draw/PictureFrame.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { pinFields } from '../../base/kit/pinnable.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import { LoadTab } from '../../views/traffic/load/LoadTab.tsx';
import { PathPicture } from '../../views/traffic/path/PathPicture.tsx';
import { Rules } from '../../views/traffic/rules/Rules.tsx';
import { useServices } from '../../views/traffic/services/useServices.ts';
import { questionOf } from '../../views/traffic/view/TrafficDriver.ts';
import { useTraffic } from '../../views/traffic/view/trafficStore.ts';
import { Pinned } from '../../base/picture/Pinned.tsx';
import type { ViewProps } from '../../base/picture/ViewProps.ts';
import '../../views/traffic/services/serviceSlider.css';

function pinsOf(traffic: Partial<ReturnType<typeof useTraffic.getState>>) {
  return [pinFields(useTraffic, traffic)];
}

/** The parts of the Traffic view that are not scenes: the path before a request, a node's rules, and load. */
export function TrafficPicture({ step, slide, box }: ViewProps) {
  const { kind, fullName } = parseKey(step.select ?? '');
  const service = kind === 'Service' ? fullName : '';
  const { value: parties } = useAsked(
    { ask: 'parties', service, client: step.client ?? '' },
    slide.at,
  );
  const { value: setting, asking } = useAsked(
    parties && { ask: 'restingPath', of: questionOf(parties) },
    slide.at,
  );
  const count = useServices();
  if (asking) return <Loading />;
  if (step.view === 'path') return setting && <PathPicture size="slide" {...{ setting, count }} />;
  if (step.view === 'rules')
    return (
      <PictureFrame box={box} layouts={panelLayouts(860, 'list')}>
        <Rules node={kind === 'Node' ? fullName : setting?.node.name} />
      </PictureFrame>
    );
  return (
    <Pinned pins={pinsOf({ parties, setting })}>
      <PictureFrame box={box} layouts={panelLayouts(step.choices?.figures ? 620 : 900)}>
        <LoadTab />
      </PictureFrame>
    </Pinned>
  );
}
