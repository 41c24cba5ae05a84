import { Dices } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Puzzle } from '../../../protocol/problems.ts';
import { Button } from '../../base/kit/Button.tsx';
import { USUAL_FAULTS } from '../../../course/scenarios/faults/catalogue.ts';
import { forNode } from '../../../course/scenarios/faults/UsualFault.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { beginTyping } from '../../base/stores/panelPlaces.ts';
import { isSecret } from '../../base/stores/puzzleStore.ts';
import { typeInTerminal } from '../../base/stores/terminalLines.ts';
import { openTab } from '../../base/stores/viewStore.ts';
import { reveal } from './breakIt.ts';
import { Commands } from './Commands.tsx';
import { Note } from './Note.tsx';
import { useNames } from './useNames.ts';

function openTerminal(): void {
  openTab('terminal');
  beginTyping();
}

/** Renders the task of a puzzle, and its fault once that is mended or revealed. */
export function PuzzleNote({ puzzle }: { puzzle: Puzzle }) {
  const { t } = useTranslation('breaking');
  const { nameOf, titleOf } = useNames();
  const [closed, close] = useState<string>();
  const fault = USUAL_FAULTS.find(({ id }) => id === puzzle.fault);
  const { machine } = puzzle;
  const name = nameOf(fault?.component ?? '?');
  const dice = <Dices size={18} aria-hidden />;
  if (isSecret(puzzle)) {
    const buttons = (
      <>
        <Button onClick={openTerminal}>{t('terminal')}</Button>
        <Button onClick={() => void reveal(puzzle)}>{t('reveal')}</Button>
      </>
    );
    return (
      <Note id="puzzle" icon={dice} buttons={buttons}>
        <RichText text={t('task', { name, machine })} />
      </Note>
    );
  }
  const id = puzzle.state === 'open' ? 'revealed' : puzzle.isRevealed ? 'mended' : 'solved';
  const key = `${puzzle.since} ${id}`;
  if (!fault || closed === key) return null;
  const title = titleOf(fault);
  const mend = id === 'revealed' && (
    <Button onClick={() => typeInTerminal(forNode(fault.mends.join('\n'), machine))}>
      {t('mend')}
    </Button>
  );
  const icon = mend ? dice : <Mark name="ready" size={18} />;
  return (
    <Note id={id} icon={icon} buttons={mend} onClose={() => close(key)}>
      <RichText text={t(id, { name, machine, title })} />
      <Commands lines={fault.breaks} machine={machine} />
    </Note>
  );
}
