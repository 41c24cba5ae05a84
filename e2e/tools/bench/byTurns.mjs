import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';

const ROUNDS = 3;
const ONE_CORE = ['taskset', '-c', '0'];

const median = (values) => values.toSorted((x, y) => x - y)[values.length >> 1];

/** Parses lines of JSON. */
export const parseFigures = (text) =>
  text.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));

async function figuresOf([program, ...args], cwd) {
  return parseFigures((await promisify(execFile)(program, args, { cwd })).stdout);
}

/**
 * Runs two commands once. On Linux they share one core, so they alternate every few milliseconds
 * and a virtual machine's changing speed affects both alike. Elsewhere one follows the other.
 */
export async function runBoth(commands, cwd) {
  if (spawnSync(ONE_CORE[0], [...ONE_CORE.slice(1), 'true']).status === 0) {
    return Promise.all(commands.map((command) => figuresOf([...ONE_CORE, ...command], cwd)));
  }
  return [await figuresOf(commands[0], cwd), await figuresOf(commands[1], cwd)];
}

/**
 * Repeats a round, which returns the figures of two builds. Prints medians: the first build's figure
 * as `other`, the second one's as `value`, and the quotient within a round as `ratio`; then all pairs.
 */
export async function byTurns(round) {
  const rounds = [];
  for (let i = 0; i < ROUNDS; i++) rounds.push(await round());
  for (const figure of rounds[0][1]) {
    const { id, what, unit } = figure;
    const withId = (all) => all.filter((f) => f.id === id);
    const nth = withId(rounds[0][1]).indexOf(figure);
    const pairs = rounds.map((builds) => builds.map((all) => withId(all)[nth]?.value));
    const [other, value] = [0, 1].map((build) => median(pairs.map((pair) => pair[build])));
    const ratio = other ? Number(median(pairs.map(([x, y]) => y / x)).toFixed(3)) : undefined;
    console.log(JSON.stringify({ id, what, value, unit, other, ratio, pairs }));
  }
}
