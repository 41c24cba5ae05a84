import { shellWord } from '../../../engine/shell/text/quoting.ts';
import type { Environment } from '../../../engine/shell/Tool.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { call, ignoreRefusal, parsePairs } from '../docker/DockerRun.ts';
import { kindMachine, readKindName } from '../kindNodes.ts';
import { nodeContainer } from '../nodeContainers.ts';
import type { Workstation } from '../Workstation.ts';

type Words = readonly string[];

/** Returns the machine that a container's name means. The user's own containers come first. */
async function machineOf(w: Workstation, ref: string): Promise<string | undefined> {
  if (await call(w, 'container', { ref }).catch(ignoreRefusal)) return undefined;
  if (w.clusters?.hasMachine(ref)) return ref;
  const profile = readKindName(ref)?.profile;
  if ((await w.clusters?.list())?.some((p) => p.name === profile && !p.open))
    throw new ToolError(
      `not modelled: the nodes of a paused cluster. Run "kubectl config use-context ${profile}" first`,
    );
  return kindMachine(w, ref) ?? kindMachine(w, (await nodeContainer(w, ref))?.name ?? '');
}

async function execution(w: Workstation, args: Words, env: Environment) {
  const o = parseOptions(args, '+i|interactive t|tty e|env= w|workdir= privileged');
  const [ref = '', ...words] = o.operands;
  const machine = words.length > 0 && (await machineOf(w, ref));
  if (!machine) return undefined;
  const ssh = ['ssh', ...(o.has('i') ? [] : ['-n']), machine];
  const isShell = /^(?:(?:\/usr)?\/bin\/)?(?:ba)?sh$/.test(words.join(' '));
  if (isShell && o.has('i') && !o.has('e') && !o.has('w')) return ssh;
  const pairs = Object.entries(parsePairs(o.values('e'), env)).map((pair) => pair.join('='));
  const command = [...(pairs.length > 0 ? ['env', ...pairs] : []), ...words].map(shellWord);
  return [...ssh, `cd ${shellWord(o.value('w') ?? '/')} &&`, ...command];
}

async function copying(w: Workstation, args: Words) {
  const { operands } = parseOptions(args, 'q|quiet');
  const inside = operands.filter((word) => /^\w[^/:]*:/.test(word));
  if (operands.length !== 2 || inside.length !== 1) return undefined;
  const [ref = '', path = ''] = inside[0]!.split(/:\/?(.*)/s);
  const machine = await machineOf(w, ref);
  if (!machine) return undefined;
  return ['scp', '-r', ...operands.map((x) => (x === inside[0] ? `${machine}:/${path}` : x))];
}

/** Returns `docker exec` or `docker cp` as ssh or scp; undefined if it names no node. */
export function nodeCommand(
  w: Workstation,
  args: Words,
  env: Environment,
): Promise<Words | undefined> {
  const [verb, ...rest] = args.slice(args[0] === 'container' ? 1 : 0);
  return verb === 'cp' ? copying(w, rest) : execution(w, rest, env);
}
