import type { Picture, PictureEntry } from '../../base/picture/PictureEntry.ts';
import type { Variables } from '../../../lessons/variables.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import type { Screen } from '../../base/screen/Screen.ts';

/** How the pictures of two runs share a wide room. */
type Arrangement = 'beside' | 'stacked';

type Row = readonly [Arrangement, () => Promise<{ readonly entry: unknown }>];

/** Every picture but the scenes, which are named after their folders. Each is a download of its own. */
const PICTURES: Readonly<Record<string, Row>> = {
  'view:application': ['stacked', () => import('../../views/application/still/definition.ts')],
  'view:service': ['stacked', () => import('../../views/application/still/definition.ts')],
  'show:time': ['stacked', () => import('../../views/application/time/definition.ts')],
  'show:pod': ['beside', () => import('../../views/application/pod/definition.ts')],
  'show:service': ['stacked', () => import('../../views/application/service/definition.ts')],
  'show:image': ['stacked', () => import('../../views/application/image/definition.ts')],
  'show:matrix': ['beside', () => import('../../views/application/reach/definition.ts')],
  'show:access': ['beside', () => import('../../views/application/access/definition.ts')],
  'view:cluster': ['beside', () => import('../../views/cluster/definition.ts')],
  'view:objects': ['stacked', () => import('../../views/cluster/definition.ts')],
  'view:profiles': ['stacked', () => import('../../views/cluster/definition.ts')],
  'view:terminal': ['stacked', () => import('../../views/terminal/definition.ts')],
  'view:path': ['beside', () => import('../../views/traffic/path/definition.ts')],
  'view:rules': ['beside', () => import('../../views/traffic/rules/definition.ts')],
  'view:race': ['stacked', () => import('../../views/traffic/race/definition.ts')],
  'view:load': ['beside', () => import('../../views/traffic/load/definition.ts')],
  'view:requests': ['stacked', () => import('../../views/traffic/requests/definition.ts')],
  'view:picks': ['stacked', () => import('../../views/traffic/requests/definition.ts')],
  'view:controlplane': ['beside', () => import('../../views/controlplane/definition.ts')],
  'view:members': ['stacked', () => import('../../views/controlplane/members/definition.ts')],
};

const SCENES = import.meta.glob<{ entry: unknown }>('../../views/scenes/*/definition.ts');
const STACKED_SCENES = new Set(['schedule', 'rollout']);

function rowOf(picture: Picture): Row {
  if (!('scene' in picture)) return PICTURES[pictureName(picture)]!;
  const load = SCENES[`../../views/scenes/${picture.scene}/definition.ts`]!;
  return [STACKED_SCENES.has(picture.scene) ? 'stacked' : 'beside', load];
}

/** These need more height than width, so on a slide each run has its heading at the side. */
const TALL_BANDS = new Set([
  'view:application',
  'view:service',
  'show:service',
  'show:image',
  'scene:schedule',
]);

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
  return rowOf(picture)[0];
}

/** Returns whether two stacked runs on a slide have no height to spare for their headings. */
export function isTallBand(picture: Picture): boolean {
  return TALL_BANDS.has(pictureName(picture));
}

/** Returns whether a picture plays its run itself, and reports the end. */
export function hasPlayback(picture: Picture): boolean {
  return 'scene' in picture || picture.view === 'race' || picture.view === 'controlplane';
}

type AnyEntry = PictureEntry<unknown, Picture, unknown>;

const entries = new Map<string, AnyEntry>();

/** Returns the definition of a picture, if it has been loaded. */
export function loadedEntry(picture: Picture): AnyEntry | undefined {
  return entries.get(pictureName(picture));
}

/** Loads the definition of a picture. */
export async function loadEntry(picture: Picture): Promise<AnyEntry> {
  const name = pictureName(picture);
  const { entry } = await rowOf(picture)[1]();
  entries.set(name, entry as AnyEntry);
  return entry as AnyEntry;
}

/** Returns the screen on which the live page shows a picture. */
export async function screenOfPicture(
  picture: Picture,
  vars: Variables = {},
): Promise<Partial<Screen>> {
  return (await loadEntry(picture)).open(filledPicture(picture, vars));
}
