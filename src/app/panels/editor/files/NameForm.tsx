import type { FormEvent } from 'react';
import { useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_FILES } from '../../../../engine/shell/fileNames.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { folderPrefix } from '../../../../clients/kubectl/manifest/isManifest.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import type { Named } from './nameFiles.ts';
import { createFile, renamePath } from './nameFiles.ts';

/** What is being named. `path` is the old name, or the suggested one. */
export interface Naming {
  readonly action: 'newFile' | 'newFolder' | 'rename';
  readonly path: string;
}

interface Props extends Naming {
  readonly onDone: (path: string) => void;
  readonly onCancel: () => void;
}

/** Returns the part of a path that typing replaces: the name without its folder and its extension. */
function selectedPart({ action, path }: Naming): [start: number, end: number] {
  const named = action === 'newFolder' ? folderPrefix(path) : path;
  const stem = named.replace(/\/$|([^/])\.\w+$/, '$1');
  return [folderPrefix(stem).length, stem.length];
}

/** Asks for the name of a new or a renamed file or folder, and says why one cannot be used. */
export function NameForm({ action, path, onDone, onCancel }: Props) {
  const { t } = useTranslation('files');
  const project = useProject();
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const [failed, setFailed] = useState<Exclude<Named, { path: string }>>();
  useEffect(() => {
    field.current!.focus();
    field.current!.setSelectionRange(...selectedPart({ action, path }));
  }, [action, path]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const typed = field.current!.value;
    const named = action === 'rename' ? renamePath(path, typed) : createFile(typed);
    if ('path' in named) onDone(named.path);
    else setFailed(named);
  };
  return (
    <form className="file-name spaced" onSubmit={submit}>
      <label htmlFor={id} className="subheading">
        {t(`name.${action}`, { name: path })}
      </label>
      <div className="flex-row">
        <input
          id={id}
          ref={field}
          defaultValue={path.replace(/\/$/, '')}
          aria-invalid={failed !== undefined}
          aria-describedby={`${id}-note`}
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          onChange={() => setFailed(undefined)}
        />
        <Button look="primary" type="submit">
          {t(action === 'rename' ? 'name.save' : 'name.create')}
        </Button>
        <Button onClick={onCancel}>{t('name.cancel')}</Button>
      </div>
      <p
        id={`${id}-note`}
        aria-live="polite"
        className={failed ? 'fine-print error-text' : 'fine-print'}
      >
        {failed
          ? t(`name.${failed.problem}`, { most: MAX_FILES })
          : t(project ? 'name.inProject' : 'name.hint', { project })}
      </p>
    </form>
  );
}
