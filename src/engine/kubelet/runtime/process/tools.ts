import { MS, SECOND } from '../../../sim/time.ts';
import { dateText } from '../../../sim/dateText.ts';
import { FILTER_NAMES, textFilter } from '../../../sim/textFilter.ts';
import { complain, ownPath, say } from './programOutput.ts';
import type { Program, ProgramContext, ProgramResult } from './Program.ts';

const KERNEL = '6.12.0';

/** What every image has at its root. */
const FOLDERS = ['bin', 'dev', 'etc', 'home', 'proc', 'root', 'sys', 'tmp', 'usr', 'var'];

/** Folders full of files of the image: nobody here knows them. */
const OF_IMAGE = /^\/(bin|dev|etc|lib|lib64|opt|proc|run|sbin|sys|usr|var)(\/|$)/;

/** What a program says of a file that is not there, or that only the image could have. */
function missing(c: ProgramContext, path: string, text: string): number {
  const known = Object.keys(c.files).some((f) => f.startsWith(`${path}/`));
  if (known || !OF_IMAGE.test(path)) return complain(c, text);
  return complain(c, `not modelled: files of the image (${path})`);
}

function cat(args: readonly string[], c: ProgramContext): number {
  if (args.length === 0) return say(c, c.stdin);
  let code = 0;
  for (const name of args) {
    const path = ownPath(c, name);
    const text = path === '/etc/hostname' ? `${c.env['HOSTNAME']}\n` : c.files[path];
    const page = text;
    if (page === undefined) {
      code = missing(c, path, `cat: can't open '${name}': No such file or directory`);
    } else if (page !== '') say(c, page);
  }
  return code;
}

function ls(args: readonly string[], c: ProgramContext): number {
  const name = args.find((a) => !a.startsWith('-')) ?? '.';
  const path = ownPath(c, name);
  const prefix = path === '/' ? '/' : `${path}/`;
  const all = Object.keys(c.files);
  const inside = all.filter((f) => f.startsWith(prefix));
  const names = new Set(inside.map((f) => f.slice(prefix.length).split('/', 1)[0]!));
  if (prefix === '/') for (const folder of FOLDERS) names.add(folder);
  names.delete('');
  if (names.size > 0) return say(c, `${[...names].sort().join('\n')}\n`);
  if (inside.length > 0 || (FOLDERS.includes(path.slice(1)) && !OF_IMAGE.test(path))) return 0;
  if (all.includes(path)) return say(c, `${name}\n`);
  return missing(c, path, `ls: ${name}: No such file or directory`);
}

function cd(args: readonly string[], c: ProgramContext): number {
  const name = args[0] ?? c.env['HOME'] ?? '/';
  const path = ownPath(c, name);
  if (c.files[path] !== undefined) return complain(c, `cd: ${name}: Not a directory`);
  const there =
    path === '/' ||
    FOLDERS.includes(path.slice(1)) ||
    OF_IMAGE.test(path) ||
    Object.keys(c.files).some((f) => f.startsWith(`${path}/`));
  if (!there) return complain(c, `cd: ${name}: No such file or directory`);
  c.env['PWD'] = path;
  return 0;
}

function test(args: readonly string[], c: ProgramContext): number {
  const words = args.at(-1) === ']' ? args.slice(0, -1) : args;
  if (words[0] === '!') return test(words.slice(1), c) === 0 ? 1 : 0;
  const [a = '', op = '', b = ''] = words;
  const ok: Readonly<Record<string, () => boolean>> = {
    '=': () => a === b,
    '==': () => a === b,
    '!=': () => a !== b,
    '-eq': () => Number(a) === Number(b),
    '-ne': () => Number(a) !== Number(b),
    '-gt': () => Number(a) > Number(b),
    '-ge': () => Number(a) >= Number(b),
    '-lt': () => Number(a) < Number(b),
    '-le': () => Number(a) <= Number(b),
  };
  if (words.length === 3 && ok[op]) return ok[op]() ? 0 : 1;
  if (a === '-f' || a === '-e') return c.files[ownPath(c, op)] === undefined ? 1 : 0;
  if (a === '-z') return op === '' ? 0 : 1;
  if (a === '-n') return op === '' ? 1 : 0;
  return words.length === 1 && a !== '' ? 0 : 1;
}

/** `ps`, as busybox and as procps print it: the container's process 1, and ps itself. */
function ps(args: readonly string[], c: ProgramContext): number {
  const own = ['ps', ...args].join(' ');
  const rows = [
    ['1', c.main],
    ['7', own],
  ] as const;
  const lines = c.tools.includes('busybox')
    ? [
        'PID   USER     TIME  COMMAND',
        ...rows.map(([id, what]) => `${id.padStart(5)} root      0:00 ${what}`),
      ]
    : [
        '    PID TTY          TIME CMD',
        ...rows.map(([id, what]) => `${id.padStart(7)} ?        00:00:00 ${what}`),
      ];
  return say(c, `${lines.join('\n')}\n`);
}

function uname(args: readonly string[], c: ProgramContext): number {
  const letters = args.join('').replaceAll('-', '');
  const host = c.env['HOSTNAME'] ?? '';
  if (letters.includes('a')) return say(c, `Linux ${host} ${KERNEL} x86_64 GNU/Linux\n`);
  const parts = { s: 'Linux', n: host, r: KERNEL, m: 'x86_64' };
  const wanted = Object.entries(parts).filter(([k]) => (letters || 's').includes(k));
  return say(c, `${wanted.map(([, v]) => v).join(' ')}\n`);
}

function rm(args: readonly string[], c: ProgramContext): number {
  const options = args.filter((a) => a.startsWith('-')).join('');
  let code = 0;
  for (const name of args.filter((a) => !a.startsWith('-'))) {
    const path = ownPath(c, name);
    const below = Object.keys(c.files).filter((f) => f.startsWith(`${path}/`));
    if (below.length > 0 && /r/i.test(options)) for (const f of below) delete c.files[f];
    else if (c.files[path] === undefined && !options.includes('f')) {
      code = complain(c, `rm: can't remove '${name}': No such file or directory`);
    }
    delete c.files[path];
  }
  return code;
}

/** `cp` and `mv` of one file. */
function copy(name: string): Program {
  return (args, c) => {
    const [from = '', to = ''] = args.filter((a) => !a.startsWith('-'));
    const text = c.files[ownPath(c, from)];
    if (text === undefined) {
      return complain(c, `${name}: can't stat '${from}': No such file or directory`);
    }
    const target = ownPath(c, to);
    const folder = to.endsWith('/') || Object.keys(c.files).some((f) => f.startsWith(`${target}/`));
    const last = from.slice(from.lastIndexOf('/') + 1);
    c.files[folder ? `${target === '/' ? '' : target}/${last}` : target] = text;
    if (name === 'mv') delete c.files[ownPath(c, from)];
    return 0;
  };
}

function printed(env: Readonly<Record<string, string>>): string {
  return Object.entries(env)
    .map(([k, v]) => `${k}=${v}\n`)
    .join('');
}

function filter(name: string): Program {
  return (args, c) => {
    const read = (file: string): string | undefined => c.files[ownPath(c, file)];
    const { stdout, stderr, code } = textFilter(name, { args, stdin: c.stdin, read });
    say(c, stdout);
    if (stderr !== '') complain(c, stderr.trimEnd());
    return code;
  };
}

const nothing: Program = () => 0;

/** A server that knows its options is `traefik/whoami`; without any it tells who the user is. */
function whoami(args: readonly string[], c: ProgramContext): ProgramResult {
  if (args.length === 0) return say(c, 'root\n');
  return { us: undefined, onTerm: { us: 50 * MS, code: 0 } };
}

/** Programs that only a visitor's containers run, by name. */
export const TOOLS: Readonly<Record<string, Program>> = {
  ':': nothing,
  false: () => 1,
  ...Object.fromEntries(FILTER_NAMES.map((name) => [name, filter(name)])),
  tail: (args, c) => (args.includes('-f') ? { us: undefined } : filter('tail')(args, c)),
  echo: (args, c) => {
    const quiet = args[0] === '-n';
    const words = quiet || args[0] === '-e' ? args.slice(1) : args;
    return say(c, `${words.join(' ')}${quiet ? '' : '\n'}`);
  },
  printf: (args, c) => say(c, (args[0] ?? '').replaceAll('\\n', '\n')),
  date: (_, c) => say(c, `${dateText(c.now)}\n`),
  hostname: (_, c) => say(c, `${c.env['HOSTNAME'] ?? ''}\n`),
  env: (_, c) => say(c, printed(c.env)),
  printenv: (args, c) => {
    const [name] = args;
    if (name === undefined) return say(c, printed(c.env));
    return c.env[name] === undefined ? 1 : say(c, `${c.env[name]}\n`);
  },
  cat,
  ls,
  cd,
  pwd: (_, c) => say(c, `${ownPath(c, '.')}\n`),
  ps,
  uname,
  id: (_, c) => say(c, 'uid=0(root) gid=0(root) groups=0(root)\n'),
  touch: (args, c) => {
    for (const f of args) c.files[ownPath(c, f)] ??= '';
    return 0;
  },
  rm,
  cp: copy('cp'),
  mv: copy('mv'),
  mkdir: (args, c) => {
    for (const f of args.filter((a) => !a.startsWith('-'))) c.files[`${ownPath(c, f)}/`] ??= '';
    return 0;
  },
  test,
  '[': test,
  set: nothing,
  export: (args, c) => {
    for (const a of args.filter((x) => x.includes('='))) {
      c.env[a.slice(0, a.indexOf('='))] = a.slice(a.indexOf('=') + 1);
    }
    return 0;
  },
  whoami,
  perl: (_, c) => {
    say(c, '3.1415926535897932384626433832795028841971693993751\n');
    return { us: 3 * SECOND, exit: 0 };
  },
  python3: nothing,
  node: nothing,
};

/** What the images of busybox and of network tools have, and Debian's small ones lack. */
const EXTRAS = new Set(
  'ps top free ping ip ss netstat nc tcpdump vi vim nano less more'.split(' '),
);
const PROCPS = new Set(['ps', 'top', 'free']);

/** Whether an image comes without a program, by the tools that the catalogue tells of it. */
export function lacks(tools: readonly string[], name: string): boolean {
  if (!EXTRAS.has(name) || tools.includes('nslookup')) return false;
  return !(PROCPS.has(name) && tools.includes('ps'));
}

/** Programs that real images have and that are not pretended. */
export const NOT_MODELLED = new Set(
  'python java go ruby php nc ping apt apt-get apk pip npm npx yarn git make gcc mysql psql mongod mongo redis-cli pg_isready awk sed find tar gzip openssl ssh kubectl helm seq tee cut uniq tr xargs dd stress iperf iperf3 tcpdump ip ss netstat top kill chmod chown ln stat df du free mount sysctl vi vim nano less more'.split(
    ' ',
  ),
);
