import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import type { ServiceCount } from './assumed.ts';
import type { PathSize } from './plans.ts';
import type { Tally } from './tally.ts';

/** The input of `PathPicture`, which fills its positioned parent. */
export interface PathProps {
  /** Is drawn without a request. "writes rules" runs once whenever its `syncedAt` changes. */
  readonly setting: PathSetting;
  readonly count: ServiceCount;
  readonly size?: PathSize | undefined;
  readonly request?: RequestPath | undefined;
  /** An index of `stepsOf(request, later)`; after the last the picture rests. `quick` takes `QUICK_MS`. */
  readonly beat?: number | 'quick' | undefined;
  /** Shows the connection's second packet instead of its first. */
  readonly later?: boolean | undefined;
  /** With or without `request`, which is counted when its packet arrives. */
  readonly tally?: Tally | undefined;
  /** Draws the picture faintly, without controls. */
  readonly dimmed?: boolean | undefined;
  readonly menus?:
    | Partial<Record<'client' | 'service' | 'scheduler' | 'policy', () => readonly MenuEntry[]>>
    | undefined;
}
