import type { ReactNode } from 'react';
import { use, useMemo } from 'react';
import { Pins } from '../kit/pinnable.ts';

interface Props {
  readonly pins: readonly (readonly [unknown, unknown])[];
  readonly children: ReactNode;
}

/** Draws parts of the page from a slide's state instead of the user's. */
export function Pinned({ pins, children }: Props) {
  const outer = use(Pins);
  const all = useMemo(() => new Map([...(outer ?? []), ...pins]), [outer, pins]);
  return <Pins value={all}>{children}</Pins>;
}
