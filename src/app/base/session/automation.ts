import type { ApplyResult, Kubarium, KubariumError } from '../../../protocol/Kubarium.ts';
import type { Pace } from '../../../protocol/Pace.ts';
import { fetchLate, isFetching } from '../kit/fetchLate.ts';
import { namespaceOf, useContextOf } from '../stores/contextStore.ts';
import { director } from '../stores/Director.ts';
import { showPace } from '../stores/viewStore.ts';
import { storeUnsaved } from '../kit/unsaved.ts';
import { useVisit } from '../stores/visitStore.ts';
import { afterPaint } from './afterPaint.ts';
import { durationMs } from './durationMs.ts';
import { followPuzzle } from './followPuzzle.ts';
import { endRests } from './repeatAsking.ts';
import { noteScript } from './scriptJournal.ts';
import { showChangedBehavior } from '../stores/changedBehavior.ts';
import { session } from './session.ts';
import { sessionTransport, skipped } from './transport.ts';

const PACES: readonly unknown[] = ['story', 0.1, 1, 10, 100, 1000, 'max'];

/** Answers lead to further questions, and a running clock to ever new ones. `shown` follows this many. */
const SHOWN_ROUNDS = 4;

function reject(code: string, message: string): Promise<never> {
  return Promise.reject(
    Object.assign(new Error(message), { code } satisfies Partial<KubariumError>),
  );
}

async function apply(yaml: string, options: { readonly wait?: boolean } = {}) {
  const { applyText } = await fetchLate(
    () => import('../../../clients/kubectl/apply/applyText.ts'),
  );
  let commandId = 0;
  const run = options.wait !== false;
  const onRoot = (root: number): void => void (commandId = root);
  const namespace = namespaceOf(useContextOf.getState());
  session.separate();
  const all = applyText(yaml, sessionTransport({ run, onRoot }), { namespace });
  if (!run) return { results: [], commandId };
  const results = (await all).map(({ key, verb, code, message }): ApplyResult => ({
    key,
    verb,
    status: code,
    message,
  }));
  return { results, commandId };
}

function importShell() {
  return Promise.all([
    import('../../../clients/terminal/runLine.ts'),
    import('../../../clients/terminal/Shell.ts'),
    import('./clusters.ts'),
    import('./keptKubeconfig.ts'),
    import('../download/pageDownloads.ts'),
  ]);
}

/** Fetches the code of `kubectl` while a call waits for something else. That call reports a failure. */
export function prefetchShell(): void {
  fetchLate(() => importShell()).catch(() => undefined);
}

async function kubectl(line: string) {
  const [{ runLine }, { Shell }, { clusters }, { keptKubeconfig }, { pageDownloads }] =
    await fetchLate(() => importShell());
  session.separate();
  const shell = new Shell(sessionTransport({ run: true }), {
    config: keptKubeconfig(),
    clusters,
    downloads: pageDownloads(),
  });
  return runLine(line, {
    async run(input, io, signal) {
      const noted = noteScript('line', input);
      const code = await shell.run(input, io, signal);
      noted.end(code === 0);
      return code;
    },
  });
}

function advance(duration: string | number): Promise<number> {
  const ms = durationMs(duration);
  if (!Number.isFinite(ms)) return reject('BadArgument', `not a duration: ${String(duration)}`);
  return session.order({ ask: 'advance', us: Math.round(ms * 1000) });
}

/** Resolves when the worker has processed all earlier messages. */
async function settled(): Promise<void> {
  await session.order({ ask: 'now' });
}

async function shown(): Promise<void> {
  const painted = (): Promise<void> => new Promise((resolve) => afterPaint(resolve));
  for (let round = 0; round < SHOWN_ROUNDS; round++) {
    while (isFetching()) await painted();
    // The worker answers in order, so earlier questions have their answers afterwards.
    await session.caughtUp();
    const { asked } = session;
    await painted();
    endRests();
    if (session.asked === asked && !isFetching()) return;
  }
}

function play(pace?: Pace): Promise<void> {
  if (pace !== undefined && !PACES.includes(pace)) {
    return reject('BadArgument', `not a pace: ${String(pace)}`);
  }
  if (pace !== undefined) {
    showPace(pace);
    session.send({ type: 'pace', pace });
    director.paceChanged(pace);
  }
  director.play();
  return settled();
}

async function problems(): ReturnType<Kubarium['problems']> {
  await followPuzzle();
  return session.order({ ask: 'plainProblems', skipped: skipped.all });
}

/** `window.kubarium`: the cluster for tests and for teachers who script a demonstration. */
export const automation: Kubarium = {
  ready: session.started,
  apply,
  kubectl,
  advance,
  shown,
  play,
  pause: () => {
    director.pause();
    return settled();
  },
  step: (n = 1) => session.order({ ask: 'step', n, of: 'event' }),
  now: () => session.order({ ask: 'now' }),
  fault: (fault) => session.order({ ask: 'command', command: { do: 'fault', fault }, run: true }),
  snapshot: () => session.order({ ask: 'snapshot' }),
  restore: (bytes) => session.order({ ask: 'restore', bytes }).then(showChangedBehavior),
  hash: () => session.order({ ask: 'hash' }),
  problems,
  keep: async () => {
    await Promise.all([useVisit.getState().save(), storeUnsaved(), session.order({ ask: 'keep' })]);
  },
  trace: (filter = {}) => session.order({ ask: 'trace', ...filter }),
};
