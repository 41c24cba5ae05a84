import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ReachParty } from '../../../../protocol/reach.ts';
import { director } from '../../../base/stores/Director.ts';
import { CellActions } from './CellActions.tsx';
import { PolicyLines } from './PolicyLines.tsx';
import { useFollowed } from './useFollowed.ts';
import { captionText, partyName } from './wording.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { CellPanel, shownCase } from './CellPanel.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

/** Shows a sentence in the caption, which also announces it, while the panel is open. */
function useCaption(text: string | undefined): void {
  useEffect(() => {
    if (text === undefined) return undefined;
    return director.captions.claimNote('cell', { text });
  }, [text]);
}

interface Props {
  readonly namespace: string;
  readonly from: ReachParty;
  readonly to: ReachParty;
  readonly onClose: () => void;
}

/** Follows an opened cell in the page's cluster. */
export function LiveCell({ namespace, from, to, onClose }: Props) {
  const { t } = useTranslation('reach');
  const cases = useFollowed({ ask: 'reachCases', namespace, from: from.key, to: to.key }) ?? [];
  const [chosen, onChoose] = useState<number>();
  useShownChoice('case', chosen);
  const shown = shownCase(cases, chosen);
  const names = { from: partyName(t, from), to: partyName(t, to) };
  useCaption(cases.length > 0 ? captionText(t, cases, names) : undefined);
  const panel = useRef<HTMLElement>(null);
  const isFilled = shown !== undefined;
  useEffect(() => {
    if (isFilled) panel.current?.scrollIntoView({ block: 'nearest' });
  }, [isFilled]);
  const onWrite = (): void => panel.current?.focus({ preventScroll: true });
  return (
    <CellPanel
      ref={panel}
      {...{ from, to, cases, shown, onChoose, onClose }}
      renderLines={(props) => <PolicyLines {...props} />}
    >
      {shown && (
        <Controls>
          <CellActions {...{ from, to, shown, onWrite }} />
        </Controls>
      )}
    </CellPanel>
  );
}
