import { execFileSync } from 'node:child_process';

const ROUNDS = 3;

const median = (values) => values.toSorted((x, y) => x - y)[values.length >> 1];

/**
 * Runs one bench of two builds by turns, each time in a new process. Prints the second build's
 * median figures, with the first one's as `other` and their quotient as `ratio`.
 */
export function byTurns(commands, cwd) {
  const figures = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    for (const build of round % 2 === 0 ? [0, 1] : [1, 0]) {
      const printed = execFileSync(process.execPath, commands[build], { cwd, encoding: 'utf8' });
      for (const line of printed.split('\n').filter(Boolean)) figures[build].push(JSON.parse(line));
    }
  }
  for (const id of new Set(figures[1].map((f) => f.id))) {
    const [theirs, ours] = figures.map((all) => all.filter((f) => f.id === id));
    const [other, value] = [theirs, ours].map((all) => median(all.map((f) => f.value)));
    const ratio = other ? Number((value / other).toFixed(3)) : undefined;
    console.log(JSON.stringify({ ...ours.find((f) => f.value === value), other, ratio }));
  }
}
