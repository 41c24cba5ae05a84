import { useEffect, useState } from 'react';
import { allContents, fileNames } from '../editor/fileContents.ts';
import type { Moment, Share } from './makeShare.ts';
import { makeShare, recordMoment } from './makeShare.ts';
import { privateFiles } from './privateFiles.ts';

interface Sharing {
  readonly moment: Moment | undefined;
  readonly names: readonly string[];
  /** The files that are not ticked at first. */
  readonly privateNames: ReadonlySet<string>;
  readonly chosen: readonly string[];
  readonly toggle: (name: string) => void;
  /** Is undefined until it has exactly the chosen files. */
  readonly share: Share | undefined;
  readonly error: unknown;
}

/** Records the moment at which the dialog opens, and shares it with the files that the user ticks. */
export function useSharing(): Sharing {
  const [names] = useState(fileNames);
  const [privateNames] = useState(() => privateFiles(allContents()));
  const [chosen, setChosen] = useState<readonly string[]>(() =>
    names.filter((name) => !privateNames.has(name)),
  );
  const [moment, setMoment] = useState<Moment>();
  const [made, setMade] = useState<{ of?: readonly string[]; share?: Share; error?: unknown }>({});
  useEffect(() => {
    recordMoment().then(setMoment, (error: unknown) => setMade({ error }));
  }, []);
  useEffect(() => {
    if (!moment) return undefined;
    let isWanted = true;
    makeShare(moment, chosen).then(
      (share) => isWanted && setMade({ of: chosen, share }),
      (error: unknown) => isWanted && setMade({ error }),
    );
    return () => {
      isWanted = false;
    };
  }, [moment, chosen]);
  const toggle = (name: string): void =>
    setChosen(chosen.includes(name) ? chosen.filter((other) => other !== name) : [...chosen, name]);
  const share = made.of === chosen ? made.share : undefined;
  return { moment, names, privateNames, chosen, toggle, share, error: made.error };
}
