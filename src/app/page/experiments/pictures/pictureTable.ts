import type { Picture, PictureEntry } from './PictureEntry.ts';

/** How the pictures of two runs share a wide room. */
type Arrangement = 'beside' | 'stacked';

type Row = readonly [Arrangement, () => Promise<{ readonly entry: unknown }>];

/** Every picture but Over time, which draws both runs itself. Each is a download of its own. */
const PICTURES: Readonly<Record<string, Row>> = {
  'view:application': ['stacked', () => import('./application/entry.ts')],
  'view:service': ['stacked', () => import('./application/entry.ts')],
  'show:pod': ['beside', () => import('./pod/entry.ts')],
  'show:service': ['stacked', () => import('./service/entry.ts')],
  'show:image': ['stacked', () => import('./image/entry.ts')],
  'show:matrix': ['beside', () => import('./matrix/entry.ts')],
  'show:access': ['beside', () => import('./access/entry.ts')],
  'view:cluster': ['beside', () => import('./cluster/entry.ts')],
  'view:objects': ['stacked', () => import('./cluster/entry.ts')],
  'view:profiles': ['stacked', () => import('./cluster/entry.ts')],
  'view:terminal': ['stacked', () => import('./terminal/entry.ts')],
  'scene:schedule': ['stacked', () => import('./scenes/schedule.ts')],
  'scene:rollout': ['stacked', () => import('./scenes/rollout.ts')],
  'scene:request': ['beside', () => import('./scenes/request.ts')],
  'scene:lookup': ['beside', () => import('./scenes/lookup.ts')],
  'scene:network': ['beside', () => import('./scenes/network.ts')],
  'scene:write': ['beside', () => import('./scenes/write.ts')],
  'scene:gates': ['beside', () => import('./scenes/gates.ts')],
  'scene:reconcile': ['beside', () => import('./scenes/reconcile.ts')],
  'scene:probe': ['beside', () => import('./scenes/probe.ts')],
  'scene:election': ['beside', () => import('./scenes/election.ts')],
  'scene:lease': ['beside', () => import('./scenes/lease.ts')],
  'scene:even': ['beside', () => import('./scenes/even.ts')],
  'view:path': ['beside', () => import('./traffic/path.ts')],
  'view:rules': ['beside', () => import('./traffic/rules.ts')],
  'view:race': ['stacked', () => import('./traffic/race.ts')],
  'view:load': ['beside', () => import('./traffic/load.ts')],
  'view:requests': ['stacked', () => import('./traffic/requests.ts')],
  'view:picks': ['stacked', () => import('./traffic/requests.ts')],
  'view:controlplane': ['beside', () => import('./controlplane/entry.ts')],
  'view:members': ['stacked', () => import('./controlplane/members.ts')],
};

/** These need more height than width, so on a slide each run has its heading at the side. */
const TALL_BANDS = new Set(['view:application', 'view:service', 'show:service', 'scene:schedule']);

/** Returns the name of a picture's row: `view:objects`, `show:image` or `scene:write`. */
export function pictureName(picture: Picture): string {
  if ('scene' in picture) return `scene:${picture.scene}`;
  const { view, show, inside } = picture;
  if (inside) return 'show:pod';
  if (show && show !== 'workers') return `show:${show}`;
  return `view:${view === 'cluster' && picture.stop ? 'application' : view}`;
}

/** Returns how two runs of a picture are best placed in a wide room. */
export function arrangementOf(picture: Picture): Arrangement {
  const name = pictureName(picture);
  // Namespaces are drawn below each other, so a diagram that expands one is tall.
  if (name === 'view:application' && 'namespace' in picture && picture.namespace) return 'beside';
  return PICTURES[name]?.[0] ?? 'stacked';
}

/** Returns whether two stacked runs on a slide have no height to spare for their headings. */
export function isTallBand(picture: Picture): boolean {
  return TALL_BANDS.has(pictureName(picture));
}

/** Returns whether a picture plays its run itself, and reports the end. */
export function hasPlayback(picture: Picture): boolean {
  return 'scene' in picture || picture.view === 'race' || picture.view === 'controlplane';
}

/** Loads the reader of a picture. */
export async function loadEntry(picture: Picture) {
  const row = PICTURES[pictureName(picture)];
  if (!row) throw new Error(`there is no reader for the picture ${pictureName(picture)}`);
  return (await row[1]()).entry as PictureEntry<unknown, Picture, unknown>;
}
