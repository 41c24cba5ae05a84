import { FlaskConical } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { editExperiment } from '../../../../base/experimentFiles/editExperiment.ts';
import { Button } from '../../../../base/kit/Button.tsx';
import { Dialog } from '../../../../base/kit/Dialog.tsx';
import { notedScripts } from '../../../../base/session/scriptJournal.ts';
import { session } from '../../../../base/session/session.ts';
import { reportFailure } from '../../../../base/stores/failureStore.ts';
import { withSources } from '../../../../base/session/fileReads.ts';
import { allContents } from '../../../../panels/editor/opening/fileContents.ts';
import { choiceOf, NO_EDITS } from '../../../../panels/share/Choice.ts';
import type { ListedFile } from '../../../../panels/share/listFiles.ts';
import { listFiles } from '../../../../panels/share/listFiles.ts';
import { SharedContents } from '../../../../panels/share/SharedContents.tsx';
import { useChoice } from '../../../../panels/share/useChoice.ts';
import type { CompareAction } from './actions.ts';
import type { Edit } from './Edit.ts';
import type { Origin } from './experimentText.ts';
import { experimentText } from './experimentText.ts';
import { savedOrigin } from './savedOrigin.ts';

type Saved = Awaited<ReturnType<typeof savedOrigin>> & { readonly files: readonly ListedFile[] };

async function prepare(edit: Edit): Promise<Saved> {
  const saved = await savedOrigin(edit, notedScripts(), (order) => session.order(order));
  const contents = allContents();
  // The compared file is the experiment, so neither it nor what it was made from can be left out.
  const own = withSources(edit.fileName);
  const others = saved.history.reads.map(({ name }) => name).filter((name) => !own.includes(name));
  const hasSecrets = saved.hasSecrets || listFiles(own, contents).some((file) => file.isPrivate);
  return { ...saved, hasSecrets, files: listFiles(others, contents) };
}

function needsAsking({ hasSecrets, missing, files, history }: Saved): boolean {
  return (
    hasSecrets || missing.length > 0 || choiceOf(files, history, NO_EDITS).history !== 'included'
  );
}

interface QuestionProps {
  readonly saved: Saved;
  readonly onSave: (origin: Origin) => void;
  readonly onClose: () => void;
}

function Question({ saved, onSave, onClose }: QuestionProps) {
  const { t } = useTranslation('compareEdit');
  const { hasSecrets, missing, origin, bare } = saved;
  const choosing = useChoice(saved.files, saved.history);
  const { history } = choosing.choice;
  return (
    <Dialog
      title={t('save')}
      about={[
        hasSecrets && t('save.secrets'),
        missing.length > 0 && t('save.missing', { names: missing.join(', ') }),
      ]
        .filter(Boolean)
        .join(' ')}
      onClose={onClose}
    >
      <SharedContents
        {...choosing}
        of="experiment"
        remains={(name) => saved.history.required.has(name)}
      />
      <footer>
        <Button onClick={onClose}>{t('save.cancel')}</Button>
        <Button
          look="primary"
          disabled={history === 'undecided'}
          onClick={() => onSave(history === 'omitted' ? bare : origin)}
        >
          {t(hasSecrets || missing.length > 0 ? 'save.anyway' : 'save')}
        </Button>
      </footer>
    </Dialog>
  );
}

/** Opens a comparison in the editor of experiments. It asks first if the file has private data or lacks something. */
export function SaveExperiment({
  edit,
  action,
}: {
  readonly edit: Edit;
  readonly action: CompareAction;
}) {
  const { t } = useTranslation('compareEdit');
  const [asked, ask] = useState<Saved>();
  const close = (): void => ask(undefined);
  const save = (origin: Origin): void => {
    close();
    editExperiment(experimentText(edit, action, origin, t('save.comment'))).catch(reportFailure);
  };
  const begin = (): void => {
    prepare(edit)
      .then((saved) => (needsAsking(saved) ? ask(saved) : save(saved.origin)))
      .catch(reportFailure);
  };
  return (
    <>
      <Button look="bare" icon={FlaskConical} data-id="compare/save" onClick={begin}>
        {t('save')}
      </Button>
      {asked && <Question saved={asked} onSave={save} onClose={close} />}
    </>
  );
}
