import { useEffect, useMemo, useState } from 'react';
import type { Choice } from './Choice.ts';
import { historyOf } from './history.ts';
import type { Moment, Share } from './makeShare.ts';
import { filesOfMoment, makeShare, recordMoment } from './makeShare.ts';
import type { Choosing } from './useChoice.ts';
import { useChoice } from './useChoice.ts';
import { useReplaying } from './useReplaying.ts';

interface Sharing {
  readonly moment: Moment | undefined;
  readonly choosing: Choosing;
  /** Is undefined until it has exactly what was chosen. */
  readonly share: Share | undefined;
  readonly error: unknown;
}

/** Records the moment at which the dialog opens, and shares it with the files that the user ticks. */
export function useSharing(): Sharing {
  const [moment, setMoment] = useState<Moment>();
  const history = useMemo(() => historyOf(moment?.commands ?? []), [moment]);
  const files = useMemo(() => filesOfMoment(history), [history]);
  const choosing = useChoice(files, history);
  const { choice } = choosing;
  const [made, setMade] = useState<{ of?: Choice; share?: Share; error?: unknown }>({});
  // A run that is being opened has only a part of its commands yet.
  const isReplaying = useReplaying();
  useEffect(() => {
    if (!isReplaying) recordMoment().then(setMoment, (error: unknown) => setMade({ error }));
  }, [isReplaying]);
  useEffect(() => {
    if (!moment) return undefined;
    let isWanted = true;
    makeShare(moment, choice).then(
      (share) => isWanted && setMade({ of: choice, share }),
      (error: unknown) => isWanted && setMade({ error }),
    );
    return () => {
      isWanted = false;
    };
  }, [moment, choice]);
  const share = made.of === choice ? made.share : undefined;
  return { moment, choosing, share, error: made.error };
}
