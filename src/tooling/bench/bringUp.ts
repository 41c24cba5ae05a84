import type { ChildProcess } from 'node:child_process';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { figure, median, print } from './Figure.ts';
import { RIVAL } from './bringUpRound.ts';

interface Size {
  readonly nodes: number;
  readonly pods: number;
}

const SIZES: Readonly<Record<string, Size>> = {
  'bringup-3-100': { nodes: 3, pods: 100 },
  'bringup-50-1000': { nodes: 50, pods: 1000 },
};

/** Ids of the bring-up figures. */
export const BRING_UPS = Object.keys(SIZES);

const ROUNDS = 5;

/** An engine in a process of its own, which brings Pods up on request. */
class Runner {
  readonly #child: ChildProcess;
  /** CPU seconds of each round. */
  readonly rounds: number[] = [];

  constructor(engine: string, { nodes, pods }: Size) {
    const words = ['bringup-round', engine, String(nodes), String(pods)];
    this.#child = fork(process.argv[1]!, words, { execArgv: ['--expose-gc'] });
  }

  async round(): Promise<void> {
    this.#child.send('go');
    const [seconds] = (await once(this.#child, 'message')) as [number];
    this.rounds.push(seconds);
  }

  end(): void {
    this.#child.kill();
  }
}

/**
 * Measures CPU time from apply until all Pods are available, with images present and boot excluded.
 * Alternates between three control-plane machines (as in the page), one (as in the other
 * simulator), and the other simulator.
 */
export async function bringUp(id: string): Promise<void> {
  const size = SIZES[id]!;
  const engines = existsSync(RIVAL) ? ['three', 'one', 'webernetes'] : ['three', 'one'];
  const runners = engines.map((e) => new Runner(e, size));
  for (let i = 0; i < ROUNDS; i++) for (const r of runners) await r.round();
  for (const r of runners) r.end();
  const [three, one, rival] = runners.map((r) => r.rounds);
  const what = `${size.nodes} nodes, ${size.pods} Pods, apply to available`;
  const printCpu = (name: string, all: readonly number[]): void => {
    print(figure(`${id}-${name}-first`, `CPU, ${what}, first`, all[0]!, { unit: 's' }));
    print(figure(`${id}-${name}`, `CPU, ${what}, median of ${ROUNDS}`, median(all), { unit: 's' }));
  };
  printCpu('cpu', three!);
  printCpu('single-cpu', one!);
  if (!rival) return;
  printCpu('webernetes', rival);
  const faster = `times faster than webernetes 0.3.5, ${what}`;
  const ratios = (name: string, all: readonly number[]): void => {
    print(figure(`${id}-${name}first`, `${faster}, first`, rival[0]! / all[0]!, { unit: '×' }));
    print(
      figure(`${id}-${name}median`, `${faster}, median`, median(rival) / median(all), {
        unit: '×',
      }),
    );
  };
  ratios('', three!);
  ratios('single-', one!);
}
