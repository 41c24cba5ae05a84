import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { linkOpened } from '../../base/link/linkStore.ts';
import { session } from '../../base/session/session.ts';
import { director } from '../../base/stores/Director.ts';

/** Runs `trial` once the figure's cluster is prepared, and again for each new choice. */
export function useTrials<Choice, Result>(
  choice: Choice,
  trial: (choice: Choice) => Promise<Result>,
): { readonly result?: Result; readonly error?: unknown } {
  const [state, setState] = useState<{ result?: Result; error?: unknown }>({});
  const queue = useRef<Promise<unknown>>(linkOpened);
  const run = useEffectEvent((chosen: Choice) =>
    trial(chosen).then(
      (result) => setState({ result }),
      (error: unknown) => setState({ error }),
    ),
  );
  useEffect(() => {
    // Trials share one cluster, so they take turns. One that is replaced while it waits is skipped.
    let isWanted = true;
    queue.current = queue.current.then(() => (isWanted ? run(choice) : undefined));
    return () => void (isWanted = false);
  }, [choice]);
  return state;
}

let preparedAt: number | undefined;

/** Pauses the clock at the moment of the first call, so that every trial begins with the same cluster. */
export async function rewind(): Promise<void> {
  director.pause();
  if (preparedAt === undefined)
    preparedAt = Math.round((await session.order({ ask: 'now' })) * 1000);
  else await session.order({ ask: 'seek', at: preparedAt, undo: true });
  // Commands at the very moment would not be undone.
  await session.order({ ask: 'advance', us: 1000 });
}
