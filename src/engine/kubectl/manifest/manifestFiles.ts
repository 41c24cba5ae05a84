import { parseLabelSelector } from '../../api/helpers/parseLabelSelector.ts';
import { matches } from '../../api/helpers/Requirement.ts';
import type { Kind } from '../../api/Kind.ts';
import { childPath } from '../../shell/paths.ts';
import { withChangeCause } from '../cli/changeCause.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import { KubectlError, quoted, UnknownTypeError } from '../errors.ts';
import { decodeFile } from './decodeFile.ts';
import { decodeManifest } from './decodeManifest.ts';
import type { ManifestObjects } from './readObjects.ts';
import { readObjects } from './readObjects.ts';

/** Returns whether kubectl reads a file of this name when `-f` names its directory. */
export function isReadInDirectory(name: string): boolean {
  return /\.(?:json|ya?ml)$/.test(name);
}

/** Returns whether the command line has `-f` or `-k`. */
export function namesFiles(c: CommandLine): boolean {
  return c.flags.list('filename').length > 0 || c.flags.has('kustomize');
}

function manifestsIn(c: CommandLine, directory: string): readonly string[] {
  return (c.env.listFiles?.(directory) ?? []).flatMap((name) => {
    const path = childPath(directory, name).replace(/^\.\//, '');
    if (c.env.listFiles?.(path)) return c.flags.bool('recursive') ? manifestsIn(c, path) : [];
    return isReadInDirectory(name) ? [path] : [];
  });
}

type Text = readonly [source: string, text: string];

/** Returns the manifests of a file or directory; `-` is the standard input. */
export function textsOf(c: CommandLine, path: string): readonly Text[] {
  if (path === '-' || path === '/dev/stdin')
    return [['STDIN', decodeFile('STDIN', c.env.stdin, decodeManifest)]];
  const text = c.env.readFile?.(path);
  if (text !== undefined) return [[path, decodeFile(path, text, decodeManifest)]];
  if (!c.env.listFiles?.(path)) throw new KubectlError(`the path ${quoted(path)} does not exist`);
  const inside = manifestsIn(c, path);
  if (inside.length > 0) return inside.flatMap((p) => textsOf(c, p));
  throw new KubectlError(
    `error reading [${path}]: recognized file extensions are [.json .yaml .yml]`,
  );
}

/** Returns the objects of manifests that a selector matches. An unknown kind first asks for discovery. */
export function objectsIn(
  c: CommandLine,
  texts: readonly Text[],
  selector: string,
  discovered: readonly Kind[],
): ManifestObjects {
  const namespace = c.flags.bool('local') && !c.enforceNamespace ? '' : c.namespace;
  const read = texts.map(([source, text]) =>
    readObjects(text, source, { namespace, enforce: c.enforceNamespace, discovered }),
  );
  const unusable = read.flatMap((r) => r.unusable);
  const strange = unusable.find((u) => u.error instanceof UnknownTypeError);
  if (strange && !c.again) throw strange.error;
  const wanted = parseLabelSelector(selector);
  const infos = read
    .flatMap((r) => r.infos)
    .filter((i) => matches(wanted, i.object.metadata?.labels ?? {}))
    .map((i) => ({ ...i, object: withChangeCause(c, i.object) }));
  return { infos, unusable };
}
