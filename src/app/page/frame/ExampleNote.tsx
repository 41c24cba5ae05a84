import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { NoteBar } from '../../base/kit/NoteBar.tsx';
import { closeExampleNote } from '../../base/stores/trafficExample.ts';
import { undo } from './undo.ts';

/** Says that choosing a proxy mode has added the example, for as long as Undo would drop it. */
export function ExampleNote() {
  const { t } = useTranslation(['trafficView', 'frame']);
  return (
    <NoteBar name="example" text={t('example.added')} onlyInforms onClose={closeExampleNote}>
      <Button look="link" data-id="button/undo-example" onClick={undo}>
        {t('frame:undo.short')}
      </Button>
    </NoteBar>
  );
}
