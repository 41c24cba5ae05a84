import { KINDS } from '../../engine/api/kinds.ts';
import type { Inventory } from './checks.ts';
import type { Results } from './conditions.ts';
import type { Finding } from './findings.ts';
import type { Lesson, Task } from './Lesson.ts';

const WRITE = /^(POST|PUT|PATCH|DELETE) \S+\/namespaces\/([^/ ]+)\/(\w+)(?:\/([^/ ]+))?(?: |$)/;
const EXPLAINED: ReadonlySet<string | undefined> = new Set(['elsewhere', 'misnamed', 'deleted']);

function mentions(part: unknown, word: string): boolean {
  return JSON.stringify(part)
    .split(/\\n|[^\w-]/)
    .includes(word);
}

/**
 * Describes the learner's last write if it went astray in a way that no goal can name: into a namespace
 * that the lesson never mentions, or by deleting an object that the task is about.
 */
export function strayWrite(
  lesson: Lesson,
  task: Task,
  commands: Inventory['commands'],
  results: Results,
): Finding | undefined {
  if (task.solution.length === 0 || results.some((r) => EXPLAINED.has(r?.finding?.code)))
    return undefined;
  const last = commands.findLast((c) => c.isWrite && c.responses?.[0]?.startsWith('2'));
  const [, method, namespace = '', resource, name = ''] = WRITE.exec(last?.text ?? '') ?? [];
  const kind = KINDS.find((k) => k.resource === resource)?.kind;
  if (!kind) return undefined;
  if (namespace !== 'default' && !mentions(lesson, namespace))
    return method === 'POST' && !/create (?:namespace|ns) /.test(JSON.stringify(task.solution))
      ? { code: 'otherNamespace', values: { kind, found: namespace } }
      : undefined;
  const isAskedFor = ['delete', 'replace', 'helm'].some((verb) =>
    mentions([task.solution, task.hints, task.warnings], verb),
  );
  const isOwn = commands.some(
    ({ text }) => text.startsWith('POST ') && WRITE.exec(text)?.[3] === resource,
  );
  if (method !== 'DELETE' || isAskedFor || isOwn || !mentions(task.text, name)) return undefined;
  return { code: 'deleted', values: { kind, name } };
}
