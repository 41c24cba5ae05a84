import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { workerMachine } from '../../../engine/api/machines.ts';
import type { NodeEdit } from '../../../engine/api/nodes/NodeEdit.ts';
import { NODE_RULES } from '../../../engine/api/nodes/nodeRules.ts';
import { Button } from '../../base/kit/Button.tsx';
import { session } from '../../base/session/session.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { closeNodeEditor, editNode } from '../../base/stores/nodeEditorStore.ts';
import { EditingContext } from './EditRow.tsx';
import { SizeRow, ZoneRow } from './rows.tsx';
import { Sheet } from './Sheet.tsx';
import { useFields } from './useFields.ts';
import { VERBATIM } from './ValueForm.tsx';
import { zonesBySize } from './zonesBySize.ts';

function firstDraft() {
  const { cpu, memory } = workerMachine(0);
  return { cpu, memory, zone: zonesBySize(readCluster().nodes)[0]! };
}

/** The form for a new worker. The editor then opens for it. */
export function AddNode({ proposed }: { proposed: string }) {
  const { t } = useTranslation('nodeEditor');
  const machines = useCluster((s) => s.machines);
  const { value: names } = useAsked({ ask: 'newNodeNames' }, machines);
  const [typed, setTyped] = useState(proposed);
  const [draft, setDraft] = useState(firstDraft);
  const [error, setError] = useState('');
  const fields = useFields();
  const typedZone = fields.texts.zone.trim();
  const id = useId();
  const make = ({ what, value }: NodeEdit): void => setDraft({ ...draft, [what]: value });
  const add = async (): Promise<void> => {
    const { next, taken } = names ?? (await session.order({ ask: 'newNodeNames' }));
    const name = typed.trim() || next;
    if (!NODE_RULES.name(name)) return setError(t('wrong.name'));
    if (taken.includes(name)) return setError(t('wrong.taken'));
    if (!fields.check()) return;
    const node = { ...draft, name, zone: typedZone || draft.zone, cpu: Number(draft.cpu) };
    await session.order({ ask: 'command', command: { do: 'addWorker', node } });
    editNode(name);
  };
  const cancel = (
    <Button look="link" onClick={closeNodeEditor}>
      {t('cancel')}
    </Button>
  );
  return (
    <Sheet title={t('addTitle')} name="" header={cancel}>
      <form
        id={id}
        className="node-editor-row"
        onSubmit={(event) => {
          event.preventDefault();
          add().catch((failure: unknown) => setError((failure as Error).message));
        }}
      >
        <b aria-hidden>{t('row.name')}</b>
        <div className="node-editor-controls">
          <input
            {...VERBATIM}
            name="name"
            aria-label={t('row.name')}
            aria-invalid={error !== ''}
            aria-describedby={error ? `${id}-error` : undefined}
            placeholder={names?.next}
            value={typed}
            onChange={({ target }) => {
              setTyped(target.value);
              setError('');
            }}
          />
          {error && (
            <p id={`${id}-error`} role="alert">
              {error}
            </p>
          )}
        </div>
      </form>
      <EditingContext value={{ name: '', fields, make }}>
        <SizeRow cpu={draft.cpu} memory={draft.memory} />
        <ZoneRow zone={typedZone ? '' : draft.zone} />
      </EditingContext>
      <footer>
        {t('adds')}
        <Button look="primary" type="submit" form={id}>
          {t('addNode')}
        </Button>
      </footer>
    </Sheet>
  );
}
