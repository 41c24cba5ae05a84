import { NotModelled, ToolError } from '../../shell/ToolError.ts';
import type { Options } from '../../shell/tools/options.ts';
import { parseOptions } from '../../shell/tools/options.ts';

const COMMON = `q|quiet S|server-response spider O|output-document= P|directory-prefix= T|timeout=
  header= U|user-agent= post-data= post-file= t|tries= no-check-certificate no-verbose no-cache o=`;

/** `letters` are the short options of the real program, which refuses all others. */
const PROGRAMS = {
  busybox: {
    options: COMMON,
    letters: 'cnoqstOPSTUY',
    usage: `Usage: wget [-cqS] [--spider] [-O FILE] [-o LOGFILE] [--header STR]
\t[--post-data STR | --post-file FILE] [-Y on/off]
\t[-P DIR] [-U AGENT] [-T SEC] URL...`,
    exit: 1,
  },
  gnu: {
    options: `${COMMON} retry-connrefused waitretry= connect-timeout= 4|inet4-only no-proxy ca-certificate=`,
    letters: '46abcdehiklmnopqrtvwxABDEFHIKLNOPQRSTUVXY',
    usage: "Usage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.",
    exit: 2,
  },
};

/** Parses the arguments of wget. Reduced: it names only the first invalid option, and BusyBox's help ends after the usage. */
export function wgetOptions(program: keyof typeof PROGRAMS, args: readonly string[]): Options {
  const { options, letters, usage, exit } = PROGRAMS[program];
  try {
    return parseOptions(
      args.map((arg) => (arg === '-nv' ? '--no-verbose' : arg)),
      options,
    );
  } catch (error) {
    const letter = error instanceof NotModelled && /^option -(.)$/.exec(error.feature)?.[1];
    if (!letter || letters.includes(letter)) throw error;
    throw new ToolError(`invalid option -- '${letter}'\n${usage}`, exit);
  }
}
