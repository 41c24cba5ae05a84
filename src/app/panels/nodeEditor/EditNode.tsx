import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { isCondition } from '../../../engine/api/helpers/taintSpec.ts';
import type { NodeRow } from '../../../protocol/rows.ts';
import { Button } from '../../base/kit/Button.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { closeNodeEditor, useNodeEditor } from '../../base/stores/nodeEditorStore.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { CordonRow } from './CordonRow.tsx';
import { EditingContext } from './EditRow.tsx';
import { SizeRow, TagsRow, ZoneRow } from './rows.tsx';
import { Sheet } from './Sheet.tsx';
import { useEdits } from './useEdits.ts';
import { useFields } from './useFields.ts';
import { hasUndoable } from '../../base/stores/hasCommands.ts';

/** The editor of a node that exists. */
export function EditNode({ node }: { node: NodeRow }) {
  const { t } = useTranslation('nodeEditor');
  const { name } = node;
  const { running, error, make, stop, undo } = useEdits(name);
  const now = useTime((s) => Math.floor(s.now / 1e6));
  const events = useCluster((s) => s.events);
  const version = useMemo(() => [node, running, now, events], [node, running, now, events]);
  const { value: machine } = useAsked({ ask: 'nodeEditing', name }, version);
  const fit = machine?.fit;
  const canUndo = useCluster(hasUndoable);
  const fields = useFields();
  const finish = async (): Promise<void> => {
    const edits = node.status === 'Absent' ? [] : fields.check();
    if (!edits) return;
    for (const edit of edits) {
      if (!(await make(edit))) return;
      fields.type(edit.what, '');
    }
    // The user may have opened another node meanwhile.
    if (useNodeEditor.getState().open?.name === name) closeNodeEditor();
  };
  const header = (
    <>
      <output data-idle={running.length === 0}>
        {t(running.length > 0 ? 'running' : 'commands')}
      </output>
      {running.some(({ what }) => what === 'drain') && (
        <Button look="link" onClick={stop}>
          {t('stop')}
        </Button>
      )}
      {canUndo && (
        <Button look="link" onClick={undo}>
          {t('undo')}
        </Button>
      )}
      <Button look="link" onClick={() => void finish()}>
        {t('done')}
      </Button>
    </>
  );
  return (
    <Sheet title={t('title', { name })} name={name} header={header}>
      <EditingContext value={{ name, fit, fields, make: (edit) => void make(edit) }}>
        {machine && <SizeRow cpu={machine.cpu} memory={machine.memory} />}
        {node.status === 'Absent' ? (
          <p>{t('absent')}</p>
        ) : (
          <>
            <ZoneRow zone={node.zone} />
            <TagsRow what="label" values={node.labels} />
            <TagsRow what="taint" values={node.taints.filter((key) => !isCondition({ key }))} />
            <CordonRow node={node} />
          </>
        )}
      </EditingContext>
      {error && <p role="alert">{error}</p>}
    </Sheet>
  );
}
