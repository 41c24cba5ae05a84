import { objectsIn, textsOf } from '../../../engine/kubectl/manifest/manifestFiles.ts';
import { learnedKinds } from './customKinds.ts';
import type { Invocation } from '../cli/Command.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import { buildEnv } from '../kustomize/buildEnv.ts';
import { kustomize, manifestOf } from '../kustomize/kustomize.ts';
import type { ManifestObjects } from '../../../engine/kubectl/manifest/readObjects.ts';
import { builtInText } from './builtInManifest.ts';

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
      ? files.flatMap((f) => {
          const builtIn = builtInText(c.env, f);
          return builtIn === undefined ? textsOf(c, f) : [[f, builtIn] as const];
        })
      : [
          [
            root,
            builtInText(c.env, root) ?? manifestOf(kustomize(root, buildEnv(c.env), true)),
          ] as const,
        ];
  for (const [source, text] of texts) c.env.onManifest?.(source, text);
  return objectsIn(c, texts, selector, learnedKinds());
}
