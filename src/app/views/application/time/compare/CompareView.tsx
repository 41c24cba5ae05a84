import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { useWorded } from '../../../../base/i18n/useWorded.ts';
import { Button } from '../../../../base/kit/Button.tsx';
import { Segmented } from '../../../../base/kit/choices.tsx';
import { Loading } from '../../../../base/kit/Loading.tsx';
import { useEscape } from '../../../../base/kit/useEscape.ts';
import { can } from '../../../../base/stores/permissions.ts';
import { beginComparing } from '../../../../base/stores/comparing.ts';
import {
  activateFile,
  revealLine,
  showEditor,
  useEditor,
} from '../../../../base/stores/editorStore.ts';
import { useBesideApply } from '../../../../panels/editor/apply/besideApply.ts';
import { SubjectMenu } from '../SubjectMenu.tsx';
import { TableSwitch } from '../TableSwitch.tsx';
import type { CompareAction } from './actions.ts';
import { ACTION_LABELS, actionsFor, firstAction } from './actions.ts';
import { ComparedEdit } from './ComparedEdit.tsx';
import { comparedExperiment } from './comparedExperiment.ts';
import type { EditRefusal } from './Edit.ts';
import { PODS_MAX } from './readEdit.ts';
import { SaveExperiment } from './SaveExperiment.tsx';
import type { CompareRequest } from './useCompareRequest.ts';
import { useEdit } from './useEdit.ts';
import { Controls } from '../../../../base/draw/Controls.tsx';
import './compareEdit.css';

function Refusal({ refused, line, message, file }: EditRefusal & { file: number }) {
  const { t } = useTranslation('compareEdit');
  const reveal = (): void => {
    activateFile(file);
    showEditor();
    revealLine(line!);
  };
  return (
    <div
      role="alert"
      className="empty-state compare-edit-refusal prose fills"
      data-id={`compare/${refused}`}
    >
      <h2 className="heading">{t(refused)}</h2>
      <p>{t(`${refused}.text`, { pods: PODS_MAX })}</p>
      {message && <code className="code-block pre-wrap">{message}</code>}
      {line !== undefined && (
        <Controls>
          <Button onClick={reveal}>{t('line', { line })}</Button>
        </Controls>
      )}
    </div>
  );
}

interface Props {
  readonly request: CompareRequest;
  readonly onAction: (action: CompareAction) => void;
  readonly onClose: () => void;
}

/** Compares the applied and the edited version of a file, in place of the cluster's own picture. */
export function CompareView({ request, onAction, onClose }: Props) {
  const { file, shown, done } = request;
  const { t } = useTranslation('compareEdit');
  const worded = useWorded();
  const read = useEdit(file, shown);
  const edit = read && !('refused' in read) ? read : undefined;
  const subject = edit?.subject ?? shown;
  const actions = actionsFor(subject);
  const action =
    actions.find((each) => each === request.action) ?? (edit ? firstAction(edit, done) : 'start');
  const planned = useMemo(
    () => (!read || 'refused' in read ? read : comparedExperiment(read, action)),
    [read, action],
  );
  const isOutdated = useEditor(
    ({ files }) => files.find(({ id }) => id === file.id)?.text !== file.text,
  );
  const close = (): void => {
    useBesideApply.getState()?.querySelector('button')?.focus();
    onClose();
  };
  useEscape(close);
  useEffect(() => {
    return beginComparing();
  }, []);
  return (
    <section
      className="over-time flex-column"
      aria-label={t('name')}
      data-id="region/compare-edit"
      data-subview
    >
      <header className="over-time-head flex-wrap compare-edit-head">
        <SubjectMenu subject={subject} />
        <p data-outdated={isOutdated || undefined}>{t(isOutdated ? 'outdated' : 'about')}</p>
        <Controls>
          <Button look="link" data-id="compare/close" onClick={close}>
            {t('close')}
          </Button>
        </Controls>
      </header>
      {!planned && <Loading />}
      {planned &&
        ('refused' in planned ? (
          <Refusal {...planned} file={file.id} />
        ) : (
          <ComparedEdit key={action} edit={edit!} action={action} experiment={planned} />
        ))}
      {edit && (
        <Controls>
          <footer className="over-time-tools compare-edit-tools flex-wrap">
            <Segmented
              label={t('action')}
              idPrefix="compare/action"
              values={actions}
              value={action}
              textOf={(each) => worded(ACTION_LABELS[each])}
              onChoose={onAction}
            />
            <div className="flex-row">
              {can('saveWork') && <SaveExperiment edit={edit} action={action} />}
              <TableSwitch />
            </div>
          </footer>
        </Controls>
      )}
    </section>
  );
}
