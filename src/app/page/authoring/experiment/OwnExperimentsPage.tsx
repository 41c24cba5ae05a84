import { FlaskConical, Pencil } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { readExperiment } from '../../../../course/lessons/experiment/readExperiment.ts';
import { deleteDocument, useDocuments } from '../../../base/documents/documents.ts';
import { restoreDocument } from '../../../base/documents/importDocuments.ts';
import { contentOf } from '../../../base/documents/kinds.ts';
import type { SavedDocument } from '../../../base/documents/SavedDocument.ts';
import { COPY_SECTION, OWN_PREFIX } from '../../../base/experimentFiles/experimentNames.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { download } from '../../../base/kit/download.ts';
import { ManualLink } from '../../../base/kit/ManualLink.tsx';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { editLesson } from '../../curriculum/draft/draft.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { ContinueDraft } from '../ContinueDraft.tsx';
import { editCopy } from './editCopy.ts';
import EXAMPLE from './example.yaml?raw';
import { useExperimentLink } from './useExperimentLink.ts';
import { CourseLink } from '../../curriculum/bar/CourseLink.tsx';
import '../../lectures/lecturesPage.css';

function Card({ saved, onRemove }: { saved: SavedDocument; onRemove: () => void }) {
  const { t } = useTranslation('ownExperiments');
  const [name, source] = [OWN_PREFIX + saved.key, contentOf(saved) ?? ''];
  const read = useMemo(() => readExperiment(source), [source]);
  const experiment = 'value' in read ? read.value : undefined;
  return (
    <li className="flex-column surface">
      <CourseLink
        className="list-row side-text"
        href={useExperimentLink(name, source)}
        target={handedIn().isBlock ? '_blank' : undefined}
        rel="noopener"
        data-id={`experiment/${name}`}
      >
        <FlaskConical size={20} aria-hidden />
        <b>
          <LessonText text={experiment?.question ?? saved.name} language={experiment?.language} />
        </b>
        <span className="dim">{saved.key}.yaml</span>
      </CourseLink>
      <p className="flex-row side-text">
        <Button look="link" onClick={() => editLesson(source)}>
          {t('edit')}
        </Button>
        <Button look="link" onClick={() => download(`${saved.key}.yaml`, source)}>
          {t('download')}
        </Button>
        <Button look="link" onClick={onRemove}>
          {t('remove')}
        </Button>
      </p>
    </li>
  );
}

/** The experiments that the user has written or opened. */
export function OwnExperimentsPage() {
  const { t } = useTranslation('ownExperiments');
  const own = useDocuments().filter(({ kind }) => kind === 'experiment');
  const [removed, setRemoved] = useState<readonly SavedDocument[]>([]);
  const last = removed.at(-1);
  const remove = ({ key }: SavedDocument): void =>
    setRemoved(removed.concat(deleteDocument('experiment', key) ?? []));
  const restore = (version: SavedDocument): void => {
    restoreDocument(version);
    setRemoved(removed.slice(0, -1));
  };
  const section = useView((state) => state.section);
  useEffect(() => {
    if (section.startsWith(COPY_SECTION)) void editCopy(section.slice(COPY_SECTION.length));
  }, [section]);
  return (
    <>
      <header>
        <h3>{t('title')}</h3>
        <p className="dim">{t(own.length > 0 ? 'about' : 'empty')}</p>
      </header>
      <ul className="lecture-cards spaced">
        {own.map((saved) => (
          <Card key={saved.key} saved={saved} onRemove={() => remove(saved)} />
        ))}
      </ul>
      <p className="flex-wrap">
        <Button icon={Pencil} data-id="experiments/write" onClick={() => editLesson(EXAMPLE)}>
          {t('write')}
        </Button>
        <ContinueDraft kind="experiment" />
        <ManualLink page="writing-experiments" hasText />
        <output>{last && t('removed', { question: last.name })}</output>
        {last && (
          <Button look="link" onClick={() => restore(last)}>
            {t('restore')}
          </Button>
        )}
      </p>
    </>
  );
}
