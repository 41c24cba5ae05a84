import type { ParsedLine } from '../../../kubectl/cli/flags.ts';
import { GLOBAL_FLAGS, parseFlags } from '../../../kubectl/cli/flags.ts';
import { KubectlError } from '../../../kubectl/errors.ts';
import type { ToolContext } from '../../../shell/Tool.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import type { Verb } from './verbs.ts';
import { VERBS } from './verbs.ts';

const INSTEAD =
  "to run it with the Pod's permissions, use the terminal's kubectl with --as=system:serviceaccount:NAMESPACE:NAME";

const SHORT_TYPES = new Map([
  ['cm', 'configmap'],
  ['deploy', 'deployment'],
  ['ns', 'namespace'],
]);

/** Flags whose value could be mistaken for a word of the verb. */
const TAKES_VALUE =
  /^(?:-[nflo]|--(?:namespace|filename|selector|output|field-manager|image|replicas))$/;

/** Returns the full name of the verb, and the positions of its words. */
function verbOf(args: readonly string[]): readonly [string, readonly number[]] {
  const places = [...args.keys()].filter(
    (i) => !args[i]!.startsWith('-') && !TAKES_VALUE.test(args[i - 1] ?? ''),
  );
  const words = places.map((i) => SHORT_TYPES.get(args[i]!) ?? args[i]!);
  const group = words[0] === 'create' && words[1] === 'secret' ? 3 : 2;
  const length = /^(?:auth|rollout|create)$/.test(words[0] ?? '') ? group : 1;
  return [words.slice(0, length).join(' ') || 'help', places.slice(0, length)];
}

function parseOwnFlags(words: readonly string[], name: string, { flags }: Verb): ParsedLine {
  // A flag that is turned off needs no model.
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const kept = words.filter(
    (w, i) => i > end || !/^--[\w-]+=false$/.test(w) || w.slice(2, -6) in flags,
  );
  try {
    return parseFlags(kept, flags, name, { namespace: GLOBAL_FLAGS['namespace']! });
  } catch (error) {
    const unknown = /(?:unknown flag:|not modelled: .*) (--\S+)|shorthand flag: '(.)'/;
    const [, long, letter] = unknown.exec((error as Error).message) ?? [];
    if (!long && !letter) throw error;
    throw new NotModelled(`kubectl ${name} ${long ?? `-${letter}`} in a Pod`);
  }
}

/** Parses the command line of kubectl in a Pod, and refuses by name what is not modelled. */
export function parseLine({ args, env, files }: ToolContext) {
  if (env['KUBECONFIG'] || files.find(`${env['HOME']}/.kube/config`))
    throw new NotModelled('a kubeconfig in a Pod');
  const [name, places] = verbOf(args);
  const verb = VERBS.get(name);
  if (!verb)
    throw new NotModelled(
      `kubectl ${name} in a Pod (there are ${[...VERBS.keys()].join(', ')}; ${INSTEAD})`,
    );
  const line = parseOwnFlags(
    args.filter((_, i) => !places.includes(i)),
    name,
    verb,
  );
  const missing = verb.required?.find((flag) => !line.flags.has(flag));
  if (missing) throw new KubectlError(`required flag(s) "${missing}" not set`);
  return { name, verb, line };
}
