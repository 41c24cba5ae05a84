import type { Lesson } from '../../../../course/lessons/Lesson.ts';
import { referenceFiles, withSupplied } from '../../../../course/lessons/project.ts';
import { folded, lineDiff } from '../../../base/kit/lineDiff.ts';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import './project.css';

const TAGS = { same: 'span', added: 'ins', removed: 'del', folded: 'i' } as const;

/** What a solution changes in the reference files. A selection copies only the new text. */
export function SolutionFiles({ lesson, index }: { lesson: Lesson; index: number }) {
  const task = lesson.tasks[index]!;
  const before = withSupplied(referenceFiles(lesson, index), task);
  return Object.entries(task.writes ?? {}).map(([name, after]) => (
    <figure key={name} className="task-yaml task-diff" data-id="lesson/diff">
      <figcaption>{name}</figcaption>
      <Verbatim className="code-block">
        {folded(lineDiff(before[name] ?? '', after)).map(({ kind, text }, line) => {
          const Tag = TAGS[kind];
          return (
            <Tag key={line} className={kind}>
              {`${kind === 'folded' ? '…' : text}\n`}
            </Tag>
          );
        })}
      </Verbatim>
    </figure>
  ));
}
