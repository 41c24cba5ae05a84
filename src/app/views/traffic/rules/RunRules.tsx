import { useMemo } from 'react';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { SlideChoices } from '../../../base/screen/shownChoices.ts';
import { KernelOf } from './Rules.tsx';
import type { RulesFields } from './traits.ts';
import '../runTraffic.css';

/** A node's mode, and the number of its lines that have the text `search`. */
export interface RulesFacts {
  readonly node: string;
  readonly mode: string;
  readonly search: string;
  readonly lines: number;
}

/** A tab of the drawer Rules as a list that scrolls. A run is about the rules, and not about one request. */
export function RunRules({
  picture,
  facts,
  isAlone,
  place,
}: DrawingProps<RulesFacts, RulesFields>) {
  const { node, search } = facts;
  const choices = useMemo(
    () => ({ ...(!isAlone && { tab: 'rules' as const }), ...picture.choices, search }),
    [picture, search, isAlone],
  );
  return (
    <PictureFrame box={place.box} layouts={fluidLayouts(place, 'list')}>
      <section className="node-rules flex-column" aria-label={node}>
        <SlideChoices value={choices}>
          <KernelOf node={node} />
        </SlideChoices>
      </section>
    </PictureFrame>
  );
}
