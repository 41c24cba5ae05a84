import { useMemo } from 'react';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { WholePanel } from '../../../base/picture/WholePanel.tsx';
import { SlideChoices } from '../../../base/screen/shownChoices.ts';
import { Rules } from './Rules.tsx';
import type { RulesFacts } from './RunRules.tsx';

/** The drawer Rules as a picture. */
export function RulesPanel({ picture, facts: { node, search }, box }: DrawingProps<RulesFacts>) {
  const choices = useMemo(() => ({ ...picture.choices, search }), [picture, search]);
  return (
    <WholePanel box={box} wideFrom={860} isList>
      <SlideChoices value={choices}>
        <Rules node={node} />
      </SlideChoices>
    </WholePanel>
  );
}
