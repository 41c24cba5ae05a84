import { childPath } from '../../../engine/shell/paths.ts';
import type { Command } from '../cli/Command.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import { buildEnv } from '../kustomize/buildEnv.ts';
import type { Built } from '../kustomize/kustomize.ts';
import { kustomize, manifestOf } from '../kustomize/kustomize.ts';
import { CLUSTER } from '../kustomize/ResourceId.ts';
import { builtInText } from '../resources/builtInManifest.ts';

const ROOT_ONLY = 'LoadRestrictionsRootOnly';
const NONE = 'LoadRestrictionsNone';

/** Returns a file name for each object. It begins with the namespace when there are several. */
function fileNames(objects: readonly Built[]): string[] {
  const namespaces = new Set(objects.map(({ id }) => id.scope).filter((s) => s !== CLUSTER));
  return objects.map(({ id: { scope, group, version, kind, name } }) => {
    const parts = [namespaces.size > 1 && scope !== CLUSTER && scope, group, version, kind, name];
    return `${parts.filter(Boolean).join('_').toLowerCase()}.yaml`;
  });
}

/** `kubectl kustomize` */
export const KUSTOMIZE: Command = {
  flags: {
    output: { type: 'string', short: 'o' },
    'load-restrictor': { type: 'string', initial: ROOT_ONLY },
  },
  async run({ args, flags, env }) {
    if (args.length > 1) throw new KubectlError('specify one path to kustomization.yaml');
    const [restrictor, output] = [flags.text('load-restrictor'), flags.text('output')];
    if (![ROOT_ONLY, NONE, ''].includes(restrictor)) {
      throw new KubectlError(
        `illegal flag value --load-restrictor ${restrictor}; legal values: [${ROOT_ONLY} ${NONE}]`,
      );
    }
    const builtIn = output === '' ? builtInText(env, args[0] ?? '') : undefined;
    if (builtIn !== undefined) return env.out(builtIn);
    const isUnrestricted = restrictor === NONE;
    const objects = kustomize(args[0] ?? '.', { ...buildEnv(env), isUnrestricted });
    if (output === '' || !env.writeFile) return env.out(manifestOf(objects));
    if (!env.listFiles?.(output)) return env.writeFile(output, manifestOf(objects));
    for (const [i, name] of fileNames(objects).entries())
      env.writeFile(childPath(output, name), objects[i]!.yaml);
  },
};
