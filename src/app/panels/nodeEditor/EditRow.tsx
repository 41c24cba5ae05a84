import { Check } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { createContext, use, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeEdit } from '../../../engine/api/nodes/NodeEdit.ts';
import type { Answers } from '../../../protocol/questions.ts';
import { Button } from '../../base/kit/Button.tsx';
import { commandFor } from './commandFor.ts';
import type { Fields } from './useFields.ts';

interface Editing {
  /** Is '' while a new node is described, which runs no commands. */
  readonly name: string;
  readonly fit?: NonNullable<Answers['nodeEditing']>['fit'];
  readonly fields: Fields;
  readonly make: (edit: NodeEdit) => void;
}

/** The node that the rows change. */
export const EditingContext = createContext<Editing | undefined>(undefined);

/** What a row gives its controls. */
export interface RowControls {
  /** The id of the row's command. */
  readonly commandId: string | undefined;
  readonly fields: Fields;
  readonly make: Editing['make'];
  /** Shows the command of an edit, until it is called without one. */
  readonly preview: (edit?: NodeEdit) => void;
  /** Returns the properties of a button that previews and makes an edit. */
  readonly button: (edit: NodeEdit) => ComponentProps<'button'>;
}

const ROW_OF = {
  cpu: 'size',
  memory: 'size',
  zone: 'zone',
  label: 'labels',
  unlabel: 'labels',
  taint: 'taints',
  untaint: 'taints',
  cordon: 'cordon',
  uncordon: 'cordon',
  drain: 'cordon',
  remove: 'cordon',
} as const;

function Command({ id, name, edit }: { id: string; name: string; edit: NodeEdit }) {
  const { t } = useTranslation('nodeEditor');
  const command = commandFor(name, edit);
  if (typeof command === 'string') return <code id={id}>{command}</code>;
  if (edit.what !== 'remove') return <span id={id}>{t('resizes')}</span>;
  return (
    <span id={id}>
      <code>{`kubectl delete node ${name}`}</code> {t('removes')}
    </span>
  );
}

interface Props {
  /** The edit whose command is shown while the user points at no control. It also names the row. */
  readonly usual: NodeEdit;
  readonly children: (controls: RowControls) => ReactNode;
}

/** One property of a node: its controls, the command that they run, and what would let a Pending Pod fit. */
export function EditRow({ usual, children }: Props) {
  const { t } = useTranslation('nodeEditor');
  const { name, fit, fields, make } = use(EditingContext)!;
  const [previewed, preview] = useState<NodeEdit>();
  const id = useId();
  const commandId = name === '' ? undefined : id;
  const row = ROW_OF[usual.what];
  const helpful = fit?.edits.find(({ what }) => ROW_OF[what] === row);
  const button: RowControls['button'] = (edit) => ({
    'aria-describedby': commandId,
    onPointerEnter: () => preview(edit),
    onPointerLeave: () => preview(undefined),
    onFocus: () => preview(edit),
    onBlur: () => preview(undefined),
    onClick({ currentTarget }) {
      // Only choices and switches outlast their edit. The focus must stay in the editor.
      if (!currentTarget.matches('[aria-pressed], [aria-checked]'))
        currentTarget.closest('fieldset')?.focus();
      preview(undefined);
      // A node has one zone, so a chosen one replaces a typed one.
      if (edit.what === 'zone') fields.type('zone', '');
      make(edit);
    },
  });
  return (
    <fieldset
      className="node-editor-row"
      tabIndex={-1}
      aria-label={t(`row.${row}`)}
      data-helps={helpful && ''}
    >
      <b aria-hidden>{t(`row.${row}`)}</b>
      <div className="node-editor-controls">
        {children({ commandId, fields, make, preview, button })}
      </div>
      {commandId && (
        <div className="node-editor-command">
          <Command id={commandId} name={name} edit={previewed ?? helpful ?? usual} />
        </div>
      )}
      {fit && helpful && (
        <p className="node-editor-fit">
          <Button look="primary" {...button(helpful)}>
            {t(`edit.${helpful.what}`, { value: helpful.value })}
          </Button>
          <span>
            <Check size={15} aria-hidden />
            {t(fit.edits.length > 1 ? 'fitsWithAll' : 'fits', {
              pod: fit.pod,
              n: fit.edits.length,
            })}
          </span>
        </p>
      )}
    </fieldset>
  );
}
