import { pinFields } from '../../../base/kit/pinnable.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { WholePanel } from '../../../base/picture/WholePanel.tsx';
import { useTraffic } from '../view/trafficStore.ts';
import { LoadTab } from './LoadTab.tsx';
import type { LoadFacts } from './RunLoad.tsx';
import '../services/serviceSlider.css';

const pinsOf = ({ parties, setting }: LoadFacts) => [pinFields(useTraffic, { parties, setting })];

/** The tab Load as a picture. */
export function LoadPanel({ picture, facts, box }: DrawingProps<LoadFacts>) {
  const pins = pinsOf(facts);
  // The chart takes the height that is left, so it need not shrink.
  const hasFigures = picture.choices?.figures === true;
  return (
    <WholePanel {...{ box, pins }} wideFrom={hasFigures ? 620 : box.width} isList={!hasFigures}>
      <LoadTab />
    </WholePanel>
  );
}
