import { useTranslation } from 'react-i18next';
import { folderPrefix } from '../../../../clients/kubectl/manifest/isManifest.ts';
import { literals } from '../../../../protocol/markup.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import './files.css';
import { moveIntoProject, outsideProject } from './outsideProject.ts';

/** Names a manifest that a writing lesson's Apply leaves out, and offers to move it in. */
export function OutsideNote() {
  const { t } = useTranslation('files');
  const folder = `${useProject()}/`;
  const name = useEditor(outsideProject);
  if (name === undefined) return null;
  const why = folderPrefix(name) === folder ? 'extension' : 'folder';
  return (
    <div className="files-note outside prose" data-id="files/outside">
      <output className="grow">
        <RichText text={t(`outside.${why}`, literals({ name, folder }))} />
      </output>
      <Button look="primary" data-id="button/move-in" onClick={() => moveIntoProject(name)}>
        {t(`outside.${why}.move`, { folder })}
      </Button>
    </div>
  );
}
