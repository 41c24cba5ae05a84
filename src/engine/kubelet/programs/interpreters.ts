import { absolutePath, baseName } from '../../shell/paths.ts';
import { bind, failure, flagOf, socketOf, unmodelled, versionOf } from './common.ts';
import type { Model } from './Program.ts';
import { fileServer } from './web/WebConfig.ts';

/** An interpreter. It runs no code; without any, it reads its input to the end. */
export const interpreter: Model = {
  start({ argv }, { spec }) {
    const isBare = argv.slice(1).every((arg) => arg === '-a' || arg === '-de0');
    const isMain = [...spec.command, ...spec.args].every((word) => argv.includes(word));
    if (!isBare || !isMain) return unmodelled(`code for ${baseName(argv[0]!)}`);
    return spec.input ? { notModelled: `input for ${baseName(argv[0]!)}` } : { exit: 0 };
  },
};

/** Python: `-m http.server` and `--version`. */
export const python: Model = {
  start(command, host) {
    const { argv, cwd } = command;
    if (/^(-V|--version)$/.test(argv[1] ?? '') && host.image.main === 'python3') {
      return { stdout: `Python ${versionOf(host, '3.14.7')}\n`, exit: 0 };
    }
    if (!/^(http\.server|SimpleHTTPServer)$/.test(flagOf(argv, 'm') ?? '')) {
      return interpreter.start(command, host);
    }
    const address = flagOf(argv, 'b', 'bind') ?? '0.0.0.0';
    const socket = socketOf(`${address}:${argv.find((arg) => /^\d+$/.test(arg)) ?? 8000}`);
    if (!socket) return failure('OverflowError: bind(): port must be 0-65535.');
    const root = absolutePath(cwd, flagOf(argv, 'd', 'directory') ?? '.');
    const isBuffered = !argv.includes('-u') && !command.env['PYTHONUNBUFFERED'];
    const greeting = `Serving HTTP on ${address} port ${socket.port} (http://${address}:${socket.port}/) ...\n`;
    const start = {
      stdout: isBuffered ? '' : greeting,
      server: fileServer('python', socket, root),
    };
    return bind(host, start, () => 'OSError: [Errno 98] Address already in use');
  },
};

const DIGITS_MAX = 10_000;

/** Returns π rounded to so many digits, by Machin's formula. */
function pi(digits: number): string {
  const guard = 10n ** 10n;
  const one = 10n ** BigInt(digits - 1) * guard;
  const arctanOfInverse = (x: bigint): bigint => {
    let sum = 0n;
    for (let term = one / x, n = 1n; term !== 0n; term /= -x * x, n += 2n) sum += term / n;
    return sum;
  };
  const scaled = 16n * arctanOfInverse(5n) - 4n * arctanOfInverse(239n);
  return String((scaled + guard / 2n) / guard).replace(/^3(?=\d)/, '3.');
}

/** Perl: the line of Kubernetes' documentation that prints π. 2000 digits take 4 s. */
export const perl: Model = {
  start(command, host) {
    const { argv } = command;
    const digits = Number(/^print bpi\((\d+)\);?$/.exec(argv.at(-1)!.trim())?.[1]);
    if (!(digits > 0) || !argv.includes('-Mbignum=bpi')) return interpreter.start(command, host);
    if (digits > DIGITS_MAX) return unmodelled(`more than ${DIGITS_MAX} digits of bpi`);
    return { stdout: `${pi(digits)}\n`, exit: 0, afterUs: digits * digits };
  },
};

/** The program of the image hello-world. */
export const helloWorld: Model = { start: () => ({ stdout: 'Hello from Docker!\n', exit: 0 }) };
