import { literal, plainText } from '../../../protocol/markup.ts';
import type { Finding, Problem, Worded } from '../../../protocol/problems.ts';

const QUOTED_MAX = 80;

/** The most characters of a component's own message in a sentence. */
export const MESSAGE_MAX = 200;

/** Returns a text of the user that is not read as markup, shortened if it is long. */
export function plain(text: string, max = QUOTED_MAX): string {
  const line = text
    .slice(0, 4 * max)
    .replace(/\s+/g, ' ')
    .trim();
  return literal(line.length > max ? `${line.slice(0, max - 1)}…` : line);
}

/** Marks a text of the user as code. */
export function code(text: string | number): string {
  return `\`${plain(String(text))}\``;
}

/** Returns `1 Pod` or `2 Pods`. */
export function counted(n: number, noun: string): string {
  return `${n.toLocaleString('en')} ${noun}${n === 1 ? '' : 's'}`;
}

/** Ends a sentence, and names what exists in place of the missing thing if there is such a thing. */
export function butThereIs(name: string | undefined): Worded {
  if (name === undefined) return { en: '.**', ko: '' };
  return { en: `.** Did you mean ${code(name)}?`, ko: ` ${code(name)}[은/는] 있습니다.` };
}

/** Returns a problem as programs get it. */
export function plainProblem({ id, object, says, at, component }: Finding): Problem {
  const source = component?.source;
  const problem = { id, object, sentence: plainText(says.en) };
  return { ...problem, ...(component && { component: at }), ...(source && { source }) };
}

/** Joins two sentences. */
export function followedBy(first: Worded, second: Worded): Worded {
  return { en: `${first.en} ${second.en}`, ko: `${first.ko} ${second.ko}` };
}

/** Returns a sentence of the diagnosis as a part of another, which has its own bold lead. */
export function withoutLead({ en, ko }: Worded): Worded {
  return { en: en.replaceAll('**', ''), ko: ko.replaceAll('**', '') };
}
