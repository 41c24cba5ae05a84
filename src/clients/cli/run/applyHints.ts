import { settingNotes } from '../../../help/errors/settingNotes.ts';
import type { AppliedObject } from '../../kubectl/apply/applyText.ts';
import { fieldPlace, writtenObjects } from '../../kubectl/apply/fieldPlace.ts';
import { missingKindHint } from '../../kubectl/client/notNeeded.ts';
import { designNotes } from '../../kubectl/manifest/designNotes.ts';
import { textAt } from '../../kubectl/print/read.ts';
import { kindAndName, parseKey } from '../../../protocol/keys.ts';
import { plainText } from '../../../protocol/markup.ts';
import type { ManifestFile } from './readManifests.ts';
import type { PlacedProblem } from './placeProblems.ts';

/** The result for one object of a file. */
export interface AppliedFrom extends AppliedObject {
  readonly file: ManifestFile;
}

/** Advice on a line, or on how the files fit together. */
export interface Hint {
  readonly file: string;
  readonly line: number;
  readonly sentence: string;
}

const placeOf = ({ file, line }: AppliedFrom): string => `${file.name}:${line}`;

/** Returns the keys of the objects whose absence would explain a rejection. */
function prerequisites(
  { key, code, file, message }: AppliedFrom,
  defaultNamespace: string,
): readonly string[] {
  const { kind, namespace } = parseKey(key);
  if (code === 404 && namespace !== '') return [`Namespace/${namespace}`];
  if (code !== 403 || kind !== 'Pod') return [];
  const pod = writtenObjects(file.text, defaultNamespace).get(key)?.info.object;
  return [
    `ServiceAccount/${namespace}/${textAt(pod, 'spec.serviceAccountName') || textAt(pod, 'spec.serviceAccount')}`,
    `PriorityClass/${textAt(pod, 'spec.priorityClassName')}`,
    `RuntimeClass/${textAt(pod, 'spec.runtimeClassName')}`,
  ].filter((needed) => message.toLowerCase().includes(parseKey(needed).kind.toLowerCase()));
}

function orderSentence(early: AppliedFrom, needed: AppliedFrom): string {
  const advice =
    early.file === needed.file
      ? 'Move it to the top of the file'
      : `kubectl reads a folder in alphabetical order, so apply ${needed.file.name} first, or give it a name that sorts first`;
  return `The order is the cause: ${kindAndName(needed.key)} is created only later, at ${placeOf(needed)}. ${advice}.`;
}

/** kubectl looks up the kinds of a whole file before it applies any of its objects. */
function unknownKindSentence(failed: AppliedFrom, all: readonly AppliedFrom[]): string | undefined {
  const definition = all
    .slice(all.findIndex(({ file }) => file === failed.file))
    .find(
      ({ key, verb, after }) =>
        verb === 'created' &&
        key.startsWith('CustomResourceDefinition/') &&
        textAt(after, 'spec.names.kind') === failed.rejected?.[0]?.kind,
    );
  return (
    definition &&
    `The order is the cause: ${kindAndName(definition.key)}, at ${placeOf(definition)}, must exist before its kind is used. Apply it first, from a file of its own.`
  );
}

/** Returns the terminal's hint on a kind of a well-known product, as a sentence. */
function productSentence({ message }: AppliedFrom): string | undefined {
  const hint = missingKindHint(message).slice('hint: '.length, -1);
  return hint ? `${hint[0]!.toUpperCase()}${hint.slice(1)}.` : undefined;
}

/** `-n` creates one namespace, so it helps only if no other one needs it. */
function namespaceSentence(name: string, all: readonly AppliedFrom[], given: string): string {
  const written = new Set(
    all.flatMap(({ key, rejected }) => [
      key,
      ...(rejected ?? []).map((o) => `${o.kind}/${o.name}`),
    ]),
  );
  const needsOther = all.some(({ key, code }) => {
    const { namespace } = parseKey(key);
    const isAbsent = code === 404 || (namespace === given && given !== 'default');
    return isAbsent && !['', name].includes(namespace) && !written.has(`Namespace/${namespace}`);
  });
  const advice = needsOther
    ? 'Add a Namespace at the top of this file: -n creates only one, and the files need several'
    : `If your cluster has it, run with -n ${name}. Otherwise, add a Namespace to the files`;
  return `No file creates the namespace ${name}. ${advice}.`;
}

function rejectionSentence(
  failed: AppliedFrom,
  all: readonly AppliedFrom[],
  namespace: string,
): string | undefined {
  if (failed.key === '') return unknownKindSentence(failed, all) ?? productSentence(failed);
  const needed = prerequisites(failed, namespace);
  const later = all
    .slice(all.indexOf(failed))
    .find(({ key, verb }) => verb === 'created' && needed.includes(key));
  if (later) return orderSentence(failed, later);
  for (const key of needed) {
    const { kind, name } = parseKey(key);
    const cause = all.find(({ rejected }) =>
      rejected?.some((o) => o.kind === kind && o.name === name),
    );
    if (cause)
      return `${kindAndName(key)} is missing because of the error at ${placeOf(cause)}. Fix that first.`;
    if (kind === 'Namespace') return namespaceSentence(name, all, namespace);
  }
  return undefined;
}

function noteHints(accepted: ReadonlyMap<string, AppliedFrom>, namespace: string): readonly Hint[] {
  const objects = new Map([...accepted].map(([key, { after }]) => [key, after]));
  return [...designNotes(objects), ...settingNotes(objects)].map(({ object, field, says }) => {
    const own = accepted.get(object)!;
    const { line } = fieldPlace(own.file.text, object, field, namespace) ?? own;
    return { file: own.file.name, line, sentence: plainText(says.en) };
  });
}

/** Explains the results that depend on other objects of the files. Each cause is named once, so a line with a problem gets no note. */
export function applyHints(
  all: readonly AppliedFrom[],
  namespace: string,
  problems: readonly PlacedProblem[],
): readonly Hint[] {
  const hints = new Map<string, Hint>();
  const accepted = new Map<string, AppliedFrom>();
  for (const result of all) {
    const { key, verb, file, line } = result;
    const earlier = accepted.get(key);
    const effect =
      verb === 'configured'
        ? ' The later one replaces the earlier one, so fields that it lacks are removed.'
        : '';
    const sentence = earlier
      ? verb !== 'unchanged' &&
        `${kindAndName(key)} is defined twice: at ${placeOf(earlier)} and at ${placeOf(result)}.${effect}`
      : verb === 'failed' && rejectionSentence(result, all, namespace);
    if (sentence && !hints.has(sentence)) hints.set(sentence, { file: file.name, line, sentence });
    if (verb !== 'failed') accepted.set(key, result);
  }
  const notes = noteHints(accepted, namespace).filter(
    (note) => !problems.some(({ file, line }) => file === note.file && line === note.line),
  );
  return [...hints.values(), ...notes];
}
