import type { Picture, PictureEntry } from '../../base/picture/PictureEntry.ts';
import type { ViewFields } from '../../base/picture/ViewProps.ts';
import type { Variables } from '../../../lessons/variables.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import type { Screen } from '../../base/screen/Screen.ts';

type Load = () => Promise<{ readonly entry: unknown }>;

/** The definitions of the views. Those of subviews and scenes are in the folders that have their names. */
const VIEWS: Readonly<Record<ViewFields['view'], Load>> = {
  application: () => import('../../views/application/still/definition.ts'),
  service: () => import('../../views/application/still/definition.ts'),
  cluster: () => import('../../views/cluster/definition.ts'),
  objects: () => import('../../views/cluster/definition.ts'),
  profiles: () => import('../../views/cluster/definition.ts'),
  terminal: () => import('../../views/terminal/definition.ts'),
  path: () => import('../../views/traffic/path/definition.ts'),
  rules: () => import('../../views/traffic/rules/definition.ts'),
  race: () => import('../../views/traffic/race/definition.ts'),
  load: () => import('../../views/traffic/load/definition.ts'),
  requests: () => import('../../views/traffic/requests/definition.ts'),
  picks: () => import('../../views/traffic/requests/definition.ts'),
  controlplane: () => import('../../views/controlplane/definition.ts'),
  members: () => import('../../views/controlplane/members/definition.ts'),
};

const FOLDERS = import.meta.glob<{ entry: unknown }>(
  '../../views/{application,scenes}/*/definition.ts',
);

function loaderOf(picture: Picture): Load {
  const [field, name] = pictureName(picture).split(':');
  if (field === 'view') return VIEWS[name as ViewFields['view']];
  return FOLDERS[
    `../../views/${field === 'show' ? 'application' : 'scenes'}/${name}/definition.ts`
  ]!;
}

/** These need more height than width, so on a slide each run has its heading at the side. */
const TALL_BANDS = new Set([
  'view:application',
  'view:service',
  'show:service',
  'show:image',
  'scene:schedule',
]);

/** These are wide, so two runs are placed one above the other. */
const BANDS =
  /^(view:(objects|profiles|terminal|race|requests|picks|members)|show:time|scene:rollout)$/;

/** Returns the name of a picture: `view:objects`, `show:image` or `scene:write`. */
export function pictureName(picture: Picture): string {
  if ('scene' in picture) return `scene:${picture.scene}`;
  const { view, show, inside } = picture;
  if (inside) return 'show:pod';
  if (show && show !== 'workers') return `show:${show}`;
  return `view:${view === 'cluster' && picture.stop ? 'application' : view}`;
}

/** Returns how two runs of a picture are best placed in a wide room. */
export function directionOf(picture: Picture, isPairOnSlide: boolean) {
  const name = pictureName(picture);
  // Namespaces are drawn below each other, so a diagram that expands one is tall.
  if (name === 'view:application' && 'namespace' in picture && picture.namespace) return 'columns';
  if (TALL_BANDS.has(name)) return isPairOnSlide ? 'bands' : 'rows';
  return BANDS.test(name) ? 'rows' : 'columns';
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
  const { entry } = await loaderOf(picture)();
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
