import { BookOpen, ChevronUp } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { Task } from '../../../../course/lessons/Lesson.ts';
import { Button, CloseButton, IconButton } from '../../../base/kit/Button.tsx';
import { Segmented } from '../../../base/kit/choices.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { NARROW, useMedia } from '../../../base/kit/useMedia.ts';
import { useExamplePlace } from '../../../base/stores/lessonStore.ts';
import { showPane, usePanes } from '../../../base/stores/paneStore.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { YamlText } from './Example.tsx';
import { earlierProjects } from './savedProject.ts';
import './examplePane.css';

/** The other tabs are named by the paths of their files, which have a slash. */
const [TEXT, EXAMPLE] = ['text', 'example'] as const;

function Documents({ text }: { text: string }) {
  return text.split(/^(?=---)/m).map((one, index) => <YamlText key={index} text={one.trimEnd()} />);
}

interface Props {
  readonly entry: Entry;
  readonly task: Task;
  /** The task's text, which a phone cannot show beside the editor. */
  readonly children: ReactNode;
}

/** What the learner can read while writing: the task's example and their earlier projects, with the buttons that open them. */
export function ExamplePane({ entry, task, children }: Props) {
  const { t } = useTranslation('project');
  const place = useExamplePlace();
  const isPhone = useMedia(NARROW) && place !== null;
  const files = earlierProjects(entry);
  const names = Object.keys(files).filter((name) => files[name]!.trim() !== '');
  const example = task.fullExample ?? (isPhone ? task.example : undefined);
  const tabs = [...(isPhone ? [TEXT] : []), ...(example ? [EXAMPLE] : []), ...names];
  const [chosen, choose] = useState(() => (isPhone ? (example ? EXAMPLE : TEXT) : ''));
  const shown = tabs.includes(chosen) ? chosen : undefined;
  const opener = useRef<HTMLElement>(null);
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // It covers the picture, which shows what Apply does.
    return usePanes.subscribe(({ front }) => isPhone || front !== 'picture' || choose(''));
  }, [isPhone]);
  const close = (): void => {
    choose('');
    if (!isPhone) opener.current?.focus();
  };
  useEscape(!isPhone && shown !== undefined && close, 'view');
  const offer = (tab: string, isOpen: boolean, label: string) => (
    <Button
      size="small"
      icon={BookOpen}
      data-id={tab === EXAMPLE ? 'lesson/open-example' : 'lesson/open-earlier'}
      aria-expanded={isPhone ? undefined : isOpen}
      onClick={({ currentTarget }) => {
        opener.current = currentTarget;
        if (isOpen && !isPhone) return close();
        flushSync(() => {
          if (place) showPane('editor');
          choose(tab);
        });
        body.current?.focus();
      }}
    >
      {label}
    </Button>
  );
  const nameOf = (tab: string): string => (tab === TEXT || tab === EXAMPLE ? t(tab) : tab);
  const pane = (isPhone || shown) && (
    <section className="example-pane" aria-label={t('examples')} data-id="region/example">
      <header>
        {tabs.length === 1 && !isPhone ? (
          <b>{nameOf(tabs[0]!)}</b>
        ) : (
          <Segmented
            label={t('examples')}
            idPrefix="example"
            values={tabs}
            value={shown}
            textOf={nameOf}
            onChoose={choose}
          />
        )}
        {!isPhone && <CloseButton onClick={close} />}
        {isPhone && shown && <IconButton icon={ChevronUp} label={t('fold')} onClick={close} />}
      </header>
      {shown && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keys scroll it
        <div key={shown} ref={body} className="example-body" tabIndex={0} aria-live="off">
          {shown === TEXT ? <p>{children}</p> : <Documents text={files[shown] ?? example!} />}
        </div>
      )}
    </section>
  );
  const [first] = names;
  return (
    <>
      {(task.fullExample ?? first) && (
        <div className="example-offers flex-wrap">
          {task.fullExample &&
            offer(EXAMPLE, shown === EXAMPLE, t(task.example ? 'openWhole' : 'openExample'))}
          {first &&
            offer(
              first,
              names.includes(chosen),
              t('openProject', { folder: `${first.split('/')[0]}/` }),
            )}
        </div>
      )}
      {place ? createPortal(pane, place) : pane}
    </>
  );
}
