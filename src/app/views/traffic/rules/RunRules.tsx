import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Kernel, type KernelFacts, KernelHeading } from './Kernel.tsx';
import type { RulesFields } from './traits.ts';
import '../runTraffic.css';

/** A node's mode, and the number of its lines that have the text `search`. */
export interface RulesFacts extends KernelFacts {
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
  const { tab, connection } = picture.choices ?? {};
  const judged = facts.rules?.judged ?? [];
  const followed = judged.find(({ asked }) => asked === connection) ?? judged[0];
  const view = tab ?? (isAlone && followed ? 'request' : 'rules');
  return (
    <PictureFrame box={place.box} layouts={fluidLayouts(place, 'list')}>
      <section className="node-rules flex-column" aria-label={node}>
        <KernelHeading {...{ node, view, search }} />
        <Kernel {...{ facts, view, search, followed }} />
      </section>
    </PictureFrame>
  );
}
