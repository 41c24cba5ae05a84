import type { TrafficTab } from '../stores/trafficTab.ts';
import { TRAFFIC_TABS, useTrafficTab } from '../stores/trafficTab.ts';
import type { ViewId } from '../stores/views.ts';
import { VIEWS } from '../stores/views.ts';
import type { Address } from './address.ts';
import { fragmentParameters, hasParameters, queryParameters, STEP_NAMES } from './address.ts';
import { blockPanels } from './blockPanels.ts';

/** Parameters of the first release. Scripts that use them expect the page of that release. */
const SCRIPT_NAMES: ReadonlySet<string> = new Set([
  ...STEP_NAMES,
  'scenario',
  'seed',
  'paused',
  'pace',
  'panel',
  'select',
  'start',
  'live',
]);

/** How an address asks the page to look. */
export interface FirstLook {
  /** Is undefined when the address leaves it to the visitor's last choice. */
  readonly details: boolean | undefined;
  readonly view: ViewId;
  readonly show: string;
  readonly tab: TrafficTab | undefined;
  readonly leg: string | undefined;
  /** The inspector is open and ubuntu.yaml is in front. */
  readonly scripted: boolean;
}

function isScripted({ search, hash }: Address): boolean {
  const names = [...queryParameters(search).keys(), ...fragmentParameters(hash).keys()];
  const isSelectionOrRun = hash.length > 1 && !hasParameters(hash);
  return isSelectionOrRun || names.some((name) => SCRIPT_NAMES.has(name));
}

/** Reads `details`, `view`, `show`, `tab` and `leg`. Without `details`, any parameter of a script turns Details on, except in a figure. */
export function firstLook(address: Address): FirstLook {
  const query = queryParameters(address.search);
  const asked = query.get('details') ?? (query.get('figure') === '1' ? '0' : null);
  const scripted = asked !== '0' && isScripted(address);
  const show = query.get('show') ?? '';
  const panels = blockPanels(query.get('embed') ?? '');
  const isApplication = show !== '' || (panels.includes('application') && !panels.includes('map'));
  return {
    details: asked === '0' ? false : asked === '1' || scripted || undefined,
    view:
      VIEWS.find((id) => id === query.get('view')) ?? (isApplication ? 'application' : VIEWS[0]),
    show,
    tab: TRAFFIC_TABS.find((tab) => tab === query.get('tab')),
    leg: query.get('leg') ?? undefined,
    scripted,
  };
}

/** Returns the parameters with which a link opens as the page looks now. */
export function lookParameters(look: {
  details: boolean;
  view: ViewId;
  show?: string;
}): Record<string, string> {
  const { details, view, show } = look;
  const { leg } = useTrafficTab.getState();
  return {
    view,
    details: details ? '1' : '0',
    ...(view === 'application' && show && { show }),
    ...(view === 'traffic' && leg !== 'service' && { leg }),
  };
}
