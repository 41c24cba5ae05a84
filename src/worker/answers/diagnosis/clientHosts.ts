import type { HostWord } from '../../../engine/runtime/calls/hostsIn.ts';
import { hostsIn } from '../../../engine/runtime/calls/hostsIn.ts';
import { schemePort, serverPort } from '../../../engine/runtime/calls/protocols.ts';
import { baseName } from '../../../engine/shell/paths.ts';
import { only } from './similarName.ts';

const SCRIPT_MAX = 16_384;

const DATABASE_CLIENT =
  /^(?:mysql(?:dump|admin)?|mariadb(?:-dump|-admin)?|psql|pg_(?:dump|dumpall|restore|isready)|(?:redis|valkey)-cli|mongo(?:sh|dump|restore|export|import)?)$/;

/** The words that may come before the program of a statement. */
const PREFIX = /^(?:(?:\S*\/)?(?:ba|a)?sh|-\w+|pipefail|exec|until|do|timeout|\d+s?|\w+=.*|)$/;

/** From here on, a statement may never run, or be only text. */
const UNCERTAIN = /\b(?:if|case|function)\s|\(\)|<<|\/etc\/hosts|_proxy=/i;

/** Options that send a request elsewhere than its URL says. */
const DETOUR = /^(?:-x|--(?:proxy|resolve|connect-to|unix-socket))/;

function valueOf(words: readonly string[], short: string, long: string): string | undefined {
  const at = words.findIndex((word) => word === short || word === long);
  if (at >= 0) return words[at + 1];
  const joined = words.find((word) => word.startsWith(short) || word.startsWith(`${long}=`));
  return joined?.slice(joined.startsWith(short) ? short.length : long.length + 1);
}

function hostOf([path = '', ...words]: readonly string[]): HostWord | undefined {
  const program = baseName(path);
  const isDatabase = DATABASE_CLIENT.test(program);
  if (!isDatabase && (!/^(?:curl|wget)$/.test(program) || words.some((w) => DETOUR.test(w))))
    return undefined;
  const urls = words.filter(
    (word, i) => /^(?:--uri=)?\w+:\/\//.test(word) && !/^-(?:[de]$|-data)/.test(words[i - 1] ?? ''),
  );
  const plain = isDatabase
    ? valueOf(words, '-h', '--host')
    : only(words.filter((word) => !word.startsWith('-')));
  const [found] = hostsIn(only(urls)?.replace('--uri=', '') ?? plain ?? '', 'HOST');
  if (!found?.certain) return undefined;
  if (!isDatabase) return { ...found, port: found.port || schemePort(found.scheme || 'http') };
  // Without the option, a variable or a file may set the port.
  const option = serverPort(program) === serverPort('mysql') ? '-P' : '-p';
  const port = valueOf(words, program.startsWith('mongo') ? '--port=' : option, '--port');
  return { ...found, port: found.port || Number(port) || schemePort(found.scheme) };
}

/** Returns the hosts that a command or script is sure to give to curl, wget or a database client. */
export function clientHosts(
  script: string,
  variables: ReadonlyMap<string, string>,
): readonly HostWord[] {
  const text = script
    .slice(0, SCRIPT_MAX)
    .replace(/(?:^|[ \t])#.*|\\\n/gm, ' ')
    .replace(/"[^"]*"|'[^']*'/g, (quoted) => (/[\s;|]/.test(quoted) ? '*' : quoted.slice(1, -1)))
    .split(UNCERTAIN)[0]!
    .replace(/\|\|\s*(?:[{(][^]*|[^;\n]*)/g, '');
  const expanded = (word: string): string =>
    word.replace(/\$(?:(\w+)|[{(](\w+)[})])/g, (_, bare?: string, enclosed?: string) => {
      const name = bare ?? enclosed!;
      return text.includes(`${name}=`) ? '*' : (variables.get(name) ?? '*');
    });
  return text.split(/[\n;|&]/).flatMap((statement) => {
    const words = statement.split(/\d?>/)[0]!.trim().split(/\s+/);
    const start = words.findIndex((word) => !PREFIX.test(word));
    return (start >= 0 && hostOf(words.slice(start).map(expanded))) || [];
  });
}
