import { Undo2 } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { undo } from './undo.ts';
import { hasUndoable } from '../../base/stores/hasCommands.ts';

/** Renders Undo, which drops the last change. */
export function UndoButton({ labelled = false }: { labelled?: boolean }) {
  const { t } = useTranslation('frame');
  const nothing = !useCluster(hasUndoable);
  return (
    <Button
      look="bare"
      icon={Undo2}
      className="undo"
      data-id="button/undo"
      aria-label={t('undo')}
      title={`${t('undo')} (Ctrl+Z)`}
      disabled={nothing}
      onClick={undo}
    >
      {labelled && <span className="hide-s">{t('undo.short')}</span>}
    </Button>
  );
}
