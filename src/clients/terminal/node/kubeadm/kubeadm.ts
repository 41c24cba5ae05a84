import { NotModelled } from '../../../../engine/shell/ToolError.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import type { AskingRun } from '../askingTool.ts';
import { isOld, OLD_NUMBERS } from '../../../../engine/api/oldNumbers.ts';
import { minorOf } from '../releases.ts';
import { CERTS_COMMANDS } from './certsCommands.ts';
import { CREDENTIAL_COMMANDS } from './credentialPhases.ts';
import type { Command } from './Command.ts';
import { CommandLine } from './CommandLine.ts';
import { GENERATE_CSR } from './generateCsr.ts';
import { IMAGE_COMMANDS } from './images.ts';
import { INIT } from './init.ts';
import { JOIN } from './join.ts';
import { fail, KubeadmError } from './KubeadmError.ts';
import { KubeadmRun } from './KubeadmRun.ts';
import { DEFAULTS_COMMANDS } from './printDefaults.ts';
import { RECONFIGURING_COMMANDS } from './reconfigure.ts';
import { RESET } from './reset.ts';
import { SHARING_COMMANDS } from './sharedCertificates.ts';
import { TOKEN_COMMANDS } from './tokens.ts';
import { UPGRADE_COMMANDS } from './upgrade.ts';
import { UPGRADE_PLAN } from './upgradePlan.ts';

const VERSION: Command = {
  modelled: 'output',
  run({ node, version: gitVersion }, line) {
    const format = line.text('output') ?? '';
    const minor = String(minorOf(gitVersion));
    const clientVersion = { major: '1', minor, gitVersion, platform: 'linux/amd64' };
    const texts = new Map([
      [
        '',
        `kubeadm version: &version.Info{Major:"1", Minor:"${minor}", GitVersion:"${gitVersion}", Platform:"linux/amd64"}\n`,
      ],
      ['short', `${gitVersion}\n`],
      ['json', `${JSON.stringify({ clientVersion }, null, 2)}\n`],
      ['yaml', goYaml({ clientVersion })],
    ]);
    node.out(texts.get(format) ?? fail(`invalid output format: ${format}`));
    if (isOld(gitVersion) && format === '') node.err(OLD_NUMBERS);
  },
};

const COMMANDS: Readonly<Record<string, Command>> = {
  init: INIT,
  join: JOIN,
  reset: RESET,
  ...TOKEN_COMMANDS,
  'upgrade plan': UPGRADE_PLAN,
  ...UPGRADE_COMMANDS,
  ...CERTS_COMMANDS,
  'certs generate-csr': GENERATE_CSR,
  ...CREDENTIAL_COMMANDS,
  ...RECONFIGURING_COMMANDS,
  ...SHARING_COMMANDS,
  ...IMAGE_COMMANDS,
  ...DEFAULTS_COMMANDS,
  version: VERSION,
};

/** The first words of kubeadm's real commands. */
const GROUPS = /^(?:alpha|certs|completion|config|init|join|kubeconfig|reset|token|upgrade)$/;

/** Flags that include their value or take none. */
const WITHOUT_NEXT_WORD =
  /=|^-\w.|^-h$|^--(?:help|dry-run|add-dir-header|one-output|skip-headers)$/;

function help(words: readonly string[]): string {
  const name = words.join(' ');
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (command) {
    const flags = (command.modelled.match(/[\w-]+(?::\w)?/g) ?? []).map(
      (w) => `  --${w.split(':')[0]}\n`,
    );
    return `Usage: kubeadm ${name} [flags]\n\nThe flags that are modelled:\n${flags.sort().join('')}`;
  }
  const names = Object.keys(COMMANDS).filter((n) => n.startsWith(name));
  return `Usage: kubeadm COMMAND [flags]\n\nThe commands that are modelled:\n${names.map((n) => `  ${n}\n`).join('')}`;
}

/** Moves flags that come before or among the words of a command behind them. Models: cobra stripFlags */
function withFlagsLast(args: readonly string[]): readonly string[] {
  const words: string[] = [];
  const flags: string[] = [];
  const rest = [...args];
  while (rest.length > 0) {
    const next = rest[0]!;
    const isComplete = Object.keys(COMMANDS).some((n) => `${words.join(' ')} `.startsWith(`${n} `));
    if (!next.startsWith('-')) words.push(rest.shift()!);
    else if (isComplete && !/^--?v(?:$|[=\d])/.test(next)) break;
    else flags.push(...rest.splice(0, WITHOUT_NEXT_WORD.test(next) ? 1 : 2));
  }
  return [...words, ...flags, ...rest];
}

async function dispatch(run: KubeadmRun, args: readonly string[]): Promise<void> {
  const firstFlag = args.findIndex((word) => word.startsWith('-'));
  const words = args.slice(args[0] === 'help' ? 1 : 0, firstFlag < 0 ? undefined : firstFlag);
  const typed = `${words.join(' ')} `;
  const [name] = Object.keys(COMMANDS)
    .filter((n) => typed.startsWith(`${n} `))
    .sort((a, b) => b.length - a.length);
  const isGroup = !name && Object.keys(COMMANDS).some((n) => n.startsWith(typed));
  if (
    args.length === 0 ||
    /^--?v\b/.test(args[0]!) ||
    isGroup ||
    args.some((word) => /^(?:help|-h|--help)$/.test(word))
  )
    return run.node.out(help(words));
  if (!name && !GROUPS.test(args[0]!)) fail(`unknown command "${args[0]}" for "kubeadm"`);
  const rest = args.slice(name?.split(' ').length);
  if (!name || rest[0] === 'phase' || (name === 'upgrade node' && words.length > 2))
    throw new NotModelled(`kubeadm ${words.join(' ')} ("kubeadm help" lists the commands)`);
  const command = COMMANDS[name]!;
  const line = new CommandLine(rest, command);
  if (line.text('v')) run.node.err('kubeadm: not modelled: the verbose output of --v\n');
  await command.run(run, line);
  if (name === 'upgrade plan' && isOld(run.machine.installedVersion)) run.node.err(OLD_NUMBERS);
}

/** `kubeadm`. It changes the cluster only through recorded commands: files, units and requests. */
export async function kubeadm(node: AskingRun): Promise<number> {
  const run = new KubeadmRun(node);
  if (run.versionOf('kubeadm') === undefined) {
    node.err('bash: kubeadm: command not found\n');
    return 127;
  }
  try {
    await dispatch(run, withFlagsLast(node.args));
    return 0;
  } catch (error) {
    if (!(error instanceof KubeadmError)) throw error;
    node.err(
      `error: ${error.message}\nTo see the stack trace of this error execute with --v=5 or higher\n`,
    );
    return 1;
  }
}
