import { parseLabelSelector } from '../../engine/api/helpers/parseLabelSelector.ts';
import { matches } from '../../engine/api/helpers/Requirement.ts';
import { decodeFile } from '../manifest/decodeFile.ts';
import { decodeManifest } from '../manifest/decodeManifest.ts';
import { childPath } from '../../engine/shell/paths.ts';
import type { Invocation } from '../cli/Command.ts';
import { withChangeCause } from '../cli/changeCause.ts';
import { KubectlError, quoted, UnknownTypeError } from '../client/errors.ts';
import { buildEnv } from '../kustomize/buildEnv.ts';
import { kustomize, manifestOf } from '../kustomize/kustomize.ts';
import { isReadInDirectory } from '../manifest/isManifest.ts';
import type { ManifestObjects } from '../manifest/manifestObjects.ts';
import { manifestObjects } from '../manifest/manifestObjects.ts';
import { builtInText } from './builtInManifest.ts';

/** Returns whether the command line has `-f` or `-k`. */
export function namesFiles(c: Invocation): boolean {
  return c.flags.list('filename').length > 0 || c.flags.has('kustomize');
}

function manifestsIn(c: Invocation, directory: string): readonly string[] {
  return (c.env.listFiles?.(directory) ?? []).flatMap((name) => {
    const path = childPath(directory, name).replace(/^\.\//, '');
    if (c.env.listFiles?.(path)) return c.flags.bool('recursive') ? manifestsIn(c, path) : [];
    return isReadInDirectory(name) ? [path] : [];
  });
}

function textsOf(
  c: Invocation,
  path: string,
): readonly (readonly [source: string, text: string])[] {
  if (path === '-' || path === '/dev/stdin')
    return [['STDIN', decodeFile('STDIN', c.env.stdin, decodeManifest)]];
  const builtIn = builtInText(c.env, path);
  if (builtIn !== undefined) return [[path, builtIn]];
  const text = c.env.readFile?.(path);
  if (text !== undefined) return [[path, decodeFile(path, text, decodeManifest)]];
  if (!c.env.listFiles?.(path)) throw new KubectlError(`the path ${quoted(path)} does not exist`);
  const inside = manifestsIn(c, path);
  if (inside.length > 0) return inside.flatMap((p) => textsOf(c, p));
  throw new KubectlError(
    `error reading [${path}]: recognized file extensions are [.json .yaml .yml]`,
  );
}

/**
 * Returns the objects of the files and directories of `-f` (`-` is the standard input), or of the
 * kustomization of `-k`. Models: k8s.io/cli-runtime pkg/resource FilenameParam
 */
export function readFiles(c: Invocation, selector = c.flags.text('selector')): ManifestObjects {
  const [files, root] = [c.flags.list('filename'), c.flags.text('kustomize')];
  if (root !== '' && files.length > 0)
    throw new KubectlError('only one of -f or -k can be specified');
  if (root !== '' && c.flags.bool('recursive'))
    throw new KubectlError("the -k flag can't be used with -f or -R");
  const texts =
    root === ''
      ? files.flatMap((f) => textsOf(c, f))
      : [
          [
            root,
            builtInText(c.env, root) ?? manifestOf(kustomize(root, buildEnv(c.env), true)),
          ] as const,
        ];
  const namespace = c.flags.bool('local') && !c.enforceNamespace ? '' : c.namespace;
  const read = texts.map(([source, text]) => {
    c.env.onManifest?.(source, text);
    return manifestObjects(text, source, { namespace, enforce: c.enforceNamespace });
  });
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
