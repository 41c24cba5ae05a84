import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';

/** The input of the pictures Name and Network, which fill their positioned parent. */
export interface LegProps {
  readonly request: WholeRequest;
  /** An index of the leg's beats. Without one, the picture rests. */
  readonly beat?: number | undefined;
  /** The key of the station whose readout is open. */
  readonly station?: string | undefined;
  /** A slide has no controls. */
  readonly controls?: LegControls | undefined;
}

/** What the live view adds to them. */
export interface LegControls {
  readonly client: (() => readonly MenuEntry[]) | undefined;
  readonly address: (() => readonly MenuEntry[]) | undefined;
  readonly openService: (() => void) | undefined;
  readonly openStation: (key: string) => void;
}
