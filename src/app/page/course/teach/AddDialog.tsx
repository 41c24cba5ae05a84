import { Pencil } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ItemList } from '../../../../course/lessons/class/courseEdits.ts';
import { addItems } from '../../../../course/lessons/class/courseEdits.ts';
import type { OwnItem } from '../../../../course/lessons/class/readOwnItem.ts';
import { readOwnItem } from '../../../../course/lessons/class/readOwnItem.ts';
import type { CourseItem, ItemKind, Phase } from '../../../../course/lessons/course/Syllabus.ts';
import { PHASES } from '../../../../course/lessons/course/Syllabus.ts';
import type { RawFile } from '../../../../course/lessons/decodeFolder.ts';
import { decodeFolder } from '../../../../course/lessons/decodeFolder.ts';
import type { Problem, Read } from '../../../../course/lessons/readDocument.ts';
import { useDocuments } from '../../../base/documents/documents.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { Segmented } from '../../../base/kit/choices.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import LECTURE from '../../authoring/exampleLecture.yaml?raw';
import EXPERIMENT from '../../authoring/experiment/example.yaml?raw';
import { BUILT_IN_COURSE, BUILT_IN_ITEMS } from '../../curriculum/builtInSyllabus.ts';
import LESSON from '../../curriculum/draft/example.yaml?raw';
import { FileButton } from '../../curriculum/FileButton.tsx';
import { Problems } from '../../curriculum/Problems.tsx';
import { allItems } from '../../lectures/class/courseLink.ts';
import { editCourse } from './editCourse.ts';
import { ownItemsIn, putOwnItems, withUnusedId, writeItem } from './ownItems.ts';
import { late } from '../../../base/kit/late.tsx';

const RecordButton = late(
  async () => (await import('../../authoring/RecordButton.tsx')).RecordButton,
);

const EXAMPLES = { lecture: LECTURE, experiment: EXPERIMENT, lesson: LESSON };
const KINDS = ['lecture', 'experiment', 'lesson'] as const;
const USUAL_KINDS: Partial<Record<Phase, ItemKind>> = {
  understand: 'lecture',
  predict: 'experiment',
};

/** In the order of the course, followed by those that it does not have. */
const BUILT_IN = [...new Set([...allItems(BUILT_IN_COURSE), ...BUILT_IN_ITEMS.values()])].filter(
  ({ isUnavailable }) => !isUnavailable,
);

function hintFor(item: CourseItem | OwnItem): string {
  if ('source' in item) return item.id;
  const home = BUILT_IN_COURSE.chapters.find((chapter) =>
    PHASES.some((phase) => chapter[phase].includes(item)),
  );
  return plainTitle(home?.title ?? '');
}

function readChosen(files: readonly RawFile[]): Read<readonly OwnItem[]> {
  const folder = decodeFolder(files);
  if ('problems' in folder) return folder;
  const items: OwnItem[] = [];
  for (const [file, source] of Object.entries(folder.value)) {
    const read = readOwnItem(source);
    if ('problems' in read)
      return { problems: read.problems.map((problem) => ({ ...problem, file })) };
    items.push(read.value);
  }
  return { value: items };
}

/** Offers the built-in items, the teacher's own, a file and the editors for one list of a chapter. */
export function AddDialog({ list, onClose }: { list: ItemList; onClose: () => void }) {
  const { t } = useTranslation(['teach', 'coursePage', 'lessons']);
  const { chapter, phase } = list;
  const [kind, setKind] = useState(USUAL_KINDS[phase] ?? 'lesson');
  const [query, setQuery] = useState('');
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const documents = useDocuments();
  const own = useMemo(() => ownItemsIn(documents, kind), [documents, kind]);
  const builtIn = BUILT_IN.filter((item) => item.kind === kind && !chapter[phase].includes(item));
  const matches = (item: CourseItem | OwnItem): boolean => {
    const text = `${plainTitle(item.title)} ${item.id} ${hintFor(item)}`.toLowerCase();
    return query
      .toLowerCase()
      .split(/\s+/)
      .every((word) => text.includes(word));
  };
  const groups = [
    { heading: t('material'), items: own.filter(matches) },
    { heading: t('builtIn'), items: builtIn.filter(matches) },
  ].filter(({ items }) => items.length > 0);
  const add = (item: CourseItem | OwnItem): void => {
    onClose();
    if ('source' in item) return putOwnItems(list, [item]);
    editCourse(
      (file) => addItems(file, list, [item.key]),
      t('did.add', { title: plainTitle(item.title) }),
    );
  };
  const open = (files: readonly RawFile[]): void => {
    const read = readChosen(files);
    if ('problems' in read) return setProblems(read.problems);
    onClose();
    putOwnItems(list, read.value);
  };
  const write = (): void => {
    onClose();
    writeItem(list, withUnusedId(EXAMPLES[kind]));
  };
  return (
    <Dialog
      className="teach-dialog fields"
      title={t('addTo', { phase: t(`coursePage:phase.${phase}`) })}
      about={plainTitle(chapter.title)}
      onClose={onClose}
    >
      <div className="flex-wrap">
        <input
          type="search"
          className="grow"
          aria-label={t('search')}
          placeholder={t('search')}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
        <Segmented
          label={t('coursePage:index.kind')}
          values={KINDS}
          value={kind}
          onChoose={setKind}
          textOf={(one) => t(`coursePage:kinds.${one}`)}
        />
      </div>
      <div className="teach-choices subheadings">
        {groups.map(({ heading, items }) => (
          <section key={heading}>
            <h3>{heading}</h3>
            {[...items.entries()].map(([i, item]) => (
              <Button
                key={i}
                look="row"
                data-id={`teach/choose/${item.id}`}
                onClick={() => add(item)}
              >
                {plainTitle(item.title)} <small className="fine-print">{hintFor(item)}</small>
              </Button>
            ))}
          </section>
        ))}
        {groups.length === 0 && <p className="empty-state dim">{t('noMatch')}</p>}
      </div>
      <Problems problems={problems} />
      <footer>
        <FileButton dataId="teach/file" accept=".yaml,.yml,.md" multiple onFiles={open}>
          {t('addFile')}
        </FileButton>
        <Button icon={Pencil} data-id="teach/write" onClick={write}>
          {t(`write.${kind}`)}
        </Button>
        {kind === 'lecture' && <RecordButton />}
      </footer>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
