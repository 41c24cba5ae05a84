import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { clusterEdits } from '../../../../clients/kubectl/apply/clusterEdits.ts';
import { fieldPlace, writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { kindAndName } from '../../../../protocol/keys.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { appliedKeys, appliedNamespace, isPlainManifest } from './findObject.ts';

/** A place where a file and the cluster disagree. */
export interface Difference {
  /** The cluster has another `value`, a `nested` one, or lacks the `field` or the whole `object`. */
  readonly sort: 'value' | 'nested' | 'field' | 'object';
  readonly line: number;
  /** The name of the field or of the object. */
  readonly name: string;
  readonly value?: string;
}

type ReadObjects = (
  keys: readonly string[],
) => Promise<Readonly<Record<string, KubeObject | undefined>>>;

/** A longer text is not compared, because this runs while the user types. */
const PARSED_MAX = 100_000;

/** Longer values are not quoted. */
const VALUE_MAX = 60;

/** Returns where a file differs from the cluster. An object that it has never created is no difference. */
export async function differencesOf(
  file: EditorFile,
  read: ReadObjects,
): Promise<readonly Difference[]> {
  const { text } = file;
  if (text.length > PARSED_MAX || !isPlainManifest(file)) return [];
  const applied = appliedKeys(file);
  const namespace = appliedNamespace(file);
  const written = writtenObjects(text, namespace);
  const stored = written.size > 0 ? await read([...written.keys()]) : {};
  return [...written].flatMap(([key, { info }]): readonly Difference[] => {
    const live = stored[key];
    const lineOf = (path: readonly (string | number)[]): number =>
      fieldPlace(text, key, path, namespace)!.line;
    if (!live)
      return applied.includes(key)
        ? [{ sort: 'object', line: lineOf([]), name: kindAndName(key) }]
        : [];
    return clusterEdits(info, live).map((edit) => {
      const name = edit.path.findLast((step) => typeof step === 'string') ?? '';
      const line = lineOf(edit.path);
      if (edit.op === 'remove') return { sort: 'field', line, name };
      const value =
        typeof edit.value === 'object' ? '' : String(edit.value as string | number).trim();
      const isQuoted = value !== '' && value.length <= VALUE_MAX && live.kind !== 'Secret';
      return isQuoted ? { sort: 'value', line, name, value } : { sort: 'nested', line, name };
    });
  });
}
