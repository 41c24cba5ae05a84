// Fills in the sentences of notes, captions and outcomes.

import { MS, SECOND } from '../../../../engine/sim/time.ts';
import { josa } from '../../../../protocol/josa.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type {
  NoteAnchor,
  NoteField,
  NoteTone,
  TimeNote,
  TimeOutcome,
} from '../../../../protocol/timeNotes.ts';
import { counted, plain } from '../../diagnosis/wording.ts';
import type { Caption } from './captionTexts.ts';
import { CAPTIONS } from './captionTexts.ts';
import type { NoteKind } from './noteTexts.ts';
import { NOTES } from './noteTexts.ts';
import { OUTCOMES } from './outcomeTexts.ts';

/** The most characters of a name or a component's message in a sentence. */
const QUOTED_MAX = 110;

type Value = string | number | Worded;
type Placeholders<Text> = Text extends `${string}{{${infer Name}}}${infer Rest}`
  ? Name | Placeholders<Rest>
  : never;
type Values<Text extends Worded> = Readonly<Record<Placeholders<Text['en' | 'ko']>, Value>>;

function fill(text: Worded, values: Readonly<Record<string, Value>>): Worded {
  const inLanguage = (language: keyof Worded): string =>
    text[language].replace(/\{\{(\w+)\}\}/g, (_, name: string) => {
      const value = values[name]!;
      if (typeof value === 'object') return value[language];
      return typeof value === 'number' ? value.toLocaleString('en') : plain(value, QUOTED_MAX);
    });
  return { en: inLanguage('en'), ko: josa(inLanguage('ko')) };
}

/** Where a note stands, and what it rests on. */
interface Grounds extends NoteAnchor {
  readonly field?: NoteField | undefined;
  readonly basis?: TimeNote['basis'] | undefined;
}

/** Returns a note of one kind. */
export function note<Kind extends NoteKind>(
  kind: Kind,
  values: Values<(typeof NOTES)[Kind]>,
  grounds: Grounds,
): TimeNote {
  const {
    field,
    basis = field?.trait && ({ origin: 'described', trait: field.trait } as const),
    ...anchor
  } = grounds;
  const text = NOTES[kind];
  return {
    kind,
    anchor,
    tone: text.tone,
    says: fill(text, values),
    ...(field && { field }),
    ...(basis && { basis }),
  };
}

/** Returns a caption, which `supportedText` checks against the run before it is shown. */
export function caption<Name extends keyof typeof CAPTIONS>(
  name: Name,
  values: Values<(typeof CAPTIONS)[Name]>,
): Caption {
  return { name, unchecked: fill(CAPTIONS[name], values) };
}

/** Returns an outcome. */
export function outcome<Name extends keyof typeof OUTCOMES>(
  tone: NoteTone,
  name: Name,
  values: Values<(typeof OUTCOMES)[Name]>,
): TimeOutcome {
  return { tone, says: fill(OUTCOMES[name], values) };
}

/** Returns `48 ms`, `2.6 s` or `5 min 51 s`. */
export function lasting(us: number): Worded {
  const ms = Math.max(1, Math.round(us / MS));
  if (ms < 1000) return { en: `${ms} ms`, ko: `${ms}ms` };
  const all = Number((us / SECOND).toFixed(ms < 10_000 ? 1 : 0));
  const parts = [Math.floor(all / 3600), Math.floor(all / 60) % 60, all % 60];
  const join = (...units: readonly string[]): string =>
    parts.flatMap((part, i) => (part > 0 ? `${part}${units[i]}` : [])).join(' ');
  return { en: join(' h', ' min', ' s'), ko: join('시간', '분', '초') };
}

/** Returns `1 request` or `9 requests`. Korean sentences have the noun and its counter themselves. */
export function count(n: number, noun: string): Worded {
  return { en: counted(n, noun), ko: n.toLocaleString('en') };
}
