import {
  DESCRIPTION_MAX,
  responseText,
  wordsByKey,
} from '../../../engine/api/core/pod/descriptionText.ts';
import type { DescribedPath } from '../../../engine/api/core/pod/imageDescription.ts';
import { keyAndValue, parseDescription } from '../../../engine/api/core/pod/imageDescription.ts';

/** The presets of the form, each with its fields. */
export const PRESETS = {
  healthy: ['text'],
  slow: ['start'],
  crashes: ['after', 'exit'],
  errors: ['status', 'path'],
  leaks: ['grow'],
  ignores: [],
  missing: [],
} as const;

/** The name of a preset. */
export type Preset = keyof typeof PRESETS;

/** The fields that apply with any preset, each with an example. `other` holds the words that have no field. */
export const FOLDED = {
  listen: '8080',
  calls: 'db:5432',
  needs: 'DB_URL',
  settings: '/config',
  delay: '200ms',
  cpu: '50ms',
  memory: '200Mi',
  fail: '1m',
  other: '/healthz=503 threads=4',
} as const;

/** The name of an input. */
export type Field = (typeof PRESETS)[Preset][number] | keyof typeof FOLDED;

/** What the form shows. Other presets keep their values, but are not saved. */
export interface FormValues {
  readonly preset: Preset;
  readonly values: Readonly<Partial<Record<Field, string>>>;
}

/** The keys of `FOLDED`. */
export const FOLDED_FIELDS = Object.keys(FOLDED) as readonly (keyof typeof FOLDED)[];

const SUGGESTED = {
  start: '40s',
  after: '0s',
  exit: '1',
  status: '500',
  path: '/*',
  grow: '5Mi/s',
};
const FIXED: Partial<Record<Preset, string>> = { ignores: 'stop=ignore', missing: 'tag=missing' };

/** The unit of a number that is typed without one. */
const UNITS: Partial<Record<Field, string>> = {
  start: 's',
  after: 's',
  fail: 's',
  delay: 'ms',
  cpu: 'ms',
  memory: 'Mi',
  grow: 'Mi/s',
};

const isError = ({ status, text }: DescribedPath): boolean =>
  Number(status) >= 400 && text === undefined;

/** Fills the form from a description. If several presets fit, the gravest is chosen, and the rest goes to `other`. */
export function draftOf(description: string): FormValues {
  const parsed = parseDescription(description);
  const { paths = [], ...given } = 'invalid' in parsed ? {} : parsed;
  const words = wordsByKey(description);
  const take = (key: string): string => {
    const [, value] = keyAndValue(words.get(key) ?? '');
    words.delete(key);
    return value;
  };
  const choose = (): readonly [Preset, FormValues['values']?] => {
    const error = paths.find(isError);
    const { text } = paths.find(({ path, status }) => path === '/' && status === 200) ?? {};
    if (take('tag') === 'missing') return ['missing'];
    if (given.after !== Infinity && (given.after ?? given.exit) !== undefined)
      return ['crashes', { after: take('after') || '0s', exit: take('exit') || '0' }];
    if (error) return ['errors', { path: error.path, status: take(error.path) }];
    if (given.grow) return ['leaks', { grow: take('grow') }];
    if (given.start) return ['slow', { start: take('start') }];
    if (given.stop === 'ignore' && take('stop')) return ['ignores'];
    return ['healthy', text && !text.includes('\n') && take('/') ? { text } : {}];
  };
  const [preset, own] = choose();
  const settings = paths.find(({ status }) => status === 'settings')?.path ?? '';
  words.delete(settings);
  const folded = Object.fromEntries(FOLDED_FIELDS.map((field) => [field, take(field)]));
  return {
    preset,
    values: { ...SUGGESTED, ...own, ...folded, settings, other: [...words.values()].join(' ') },
  };
}

function wordOf(field: Field, { values }: FormValues): string {
  const typed = values[field]?.trim() ?? '';
  if (field === 'other') return typed;
  if (typed === '' && (field === 'text' || field in FOLDED)) return '';
  if (field === 'text') return `/=200:${responseText(typed)}`;
  if (field === 'settings') return `${typed}=settings`;
  if (field === 'status') return `/=${typed}`;
  if (field === 'path') return `${typed}=${values.status?.trim()}`;
  const unit = UNITS[field];
  const value = unit ? typed.replace(/\s+/g, '') : typed.replace(/[\s,]+/g, ',');
  return `${field}=${value}${/^[\d.]+$/.test(value) ? (unit ?? '') : ''}`;
}

/** A field that cannot be saved, or a description that is too long. */
export interface Mistake {
  readonly field: Field | 'length';
  readonly word: string;
}

/** Returns the description that the form would save, or its first mistake. */
export function readDraft(draft: FormValues): string | Mistake {
  const own: readonly Field[] = PRESETS[draft.preset];
  for (const field of [...own, ...FOLDED_FIELDS]) {
    const parsed = parseDescription(wordOf(field, draft));
    if ('invalid' in parsed) return { field, word: parsed.invalid };
  }
  // The preset comes last, and so wins. The status is a part of the path's word.
  const words = [...FOLDED_FIELDS, ...own]
    .filter((field) => field !== 'status')
    .map((field) => wordOf(field, draft));
  const text = [...wordsByKey([...words, FIXED[draft.preset]].join(' ')).values()].join(' ');
  return text.length > DESCRIPTION_MAX ? { field: 'length', word: '' } : text;
}
