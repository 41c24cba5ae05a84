import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';

const ROUNDS = 3;
const ONE_CORE = ['taskset', '-c', '0'];

const median = (values) => values.toSorted((x, y) => x - y)[values.length >> 1];

async function figuresOf([program, ...args], cwd) {
  const { stdout } = await promisify(execFile)(program, args, { cwd });
  return stdout.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));
}

/**
 * Runs two commands once. On Linux they share one core, so they alternate every few milliseconds
 * and a virtual machine's changing speed affects both alike. Elsewhere one follows the other.
 */
async function round(commands, cwd) {
  if (spawnSync(ONE_CORE[0], [...ONE_CORE.slice(1), 'true']).status === 0) {
    return Promise.all(commands.map((command) => figuresOf([...ONE_CORE, ...command], cwd)));
  }
  return [await figuresOf(commands[0], cwd), await figuresOf(commands[1], cwd)];
}

/**
 * Runs one bench of two builds by turns. Prints medians: the first build's figure as `other`, the
 * second one's as `value`, and the quotient within a round as `ratio`.
 */
export async function byTurns(commands, cwd) {
  const rounds = [];
  for (let i = 0; i < ROUNDS; i++) rounds.push(await round(commands, cwd));
  for (const { id, what, unit } of rounds[0][1]) {
    const pairs = rounds.map((builds) => builds.map((all) => all.find((f) => f.id === id)?.value));
    const [other, value] = [0, 1].map((build) => median(pairs.map((pair) => pair[build])));
    const ratio = other ? Number(median(pairs.map(([x, y]) => y / x)).toFixed(3)) : undefined;
    console.log(JSON.stringify({ id, what, value, unit, other, ratio }));
  }
}
