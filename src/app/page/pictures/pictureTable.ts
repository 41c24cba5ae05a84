import type { Picture, PictureEntry } from '../../base/picture/PictureEntry.ts';

/** How the pictures of two runs share a wide room. */
type Arrangement = 'beside' | 'stacked';

type Row = readonly [Arrangement, () => Promise<{ readonly entry: unknown }>];

/** Every picture but Over time, which draws both runs itself. Each is a download of its own. */
const PICTURES: Readonly<Record<string, Row>> = {
  'view:application': ['stacked', () => import('../../views/application/still/definition.ts')],
  'view:service': ['stacked', () => import('../../views/application/still/definition.ts')],
  'show:pod': ['beside', () => import('../../views/application/pod/definition.ts')],
  'show:service': ['stacked', () => import('../../views/application/service/definition.ts')],
  'show:image': ['stacked', () => import('../../views/application/image/definition.ts')],
  'show:matrix': ['beside', () => import('../../views/application/reach/definition.ts')],
  'show:access': ['beside', () => import('../../views/application/access/definition.ts')],
  'view:cluster': ['beside', () => import('../../views/cluster/definition.ts')],
  'view:objects': ['stacked', () => import('../../views/cluster/definition.ts')],
  'view:profiles': ['stacked', () => import('../../views/cluster/definition.ts')],
  'view:terminal': ['stacked', () => import('../../views/terminal/definition.ts')],
  'scene:schedule': ['stacked', () => import('../../views/scenes/schedule/definition.ts')],
  'scene:rollout': ['stacked', () => import('../../views/scenes/rollout/definition.ts')],
  'scene:request': ['beside', () => import('../../views/scenes/request/definition.ts')],
  'scene:lookup': ['beside', () => import('../../views/scenes/lookup/definition.ts')],
  'scene:network': ['beside', () => import('../../views/scenes/network/definition.ts')],
  'scene:write': ['beside', () => import('../../views/scenes/write/definition.ts')],
  'scene:gates': ['beside', () => import('../../views/scenes/gates/definition.ts')],
  'scene:reconcile': ['beside', () => import('../../views/scenes/reconcile/definition.ts')],
  'scene:probe': ['beside', () => import('../../views/scenes/probe/definition.ts')],
  'scene:election': ['beside', () => import('../../views/scenes/election/definition.ts')],
  'scene:lease': ['beside', () => import('../../views/scenes/lease/definition.ts')],
  'scene:even': ['beside', () => import('../../views/scenes/even/definition.ts')],
  'view:path': ['beside', () => import('../../views/traffic/path/definition.ts')],
  'view:rules': ['beside', () => import('../../views/traffic/rules/definition.ts')],
  'view:race': ['stacked', () => import('../../views/traffic/race/definition.ts')],
  'view:load': ['beside', () => import('../../views/traffic/load/definition.ts')],
  'view:requests': ['stacked', () => import('../../views/traffic/requests/definition.ts')],
  'view:picks': ['stacked', () => import('../../views/traffic/requests/definition.ts')],
  'view:controlplane': ['beside', () => import('../../views/controlplane/definition.ts')],
  'view:members': ['stacked', () => import('../../views/controlplane/members/definition.ts')],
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
