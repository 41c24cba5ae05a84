import type { Screen } from '../screen/Screen.ts';
import { decodeScreen, encodeScreen } from '../screen/screenCodec.ts';
import { FIRST_SCREEN } from '../screen/screenFields.ts';
import type { Address } from './address.ts';
import { fragmentParameters, hasParameters, queryParameters, STEP_NAMES } from './address.ts';
import { blockPanels, embedNames } from './blockPanels.ts';
import { readSelection, withSelection } from './selection.ts';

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

function askedDetails(query: URLSearchParams): string | null {
  return query.get('details') ?? (query.get('figure') === '1' ? '0' : null);
}

/** Returns whether a URL expects the first release's page: Details and ubuntu.yaml. */
export function isScripted({ search, hash }: Address): boolean {
  const query = queryParameters(search);
  if (askedDetails(query) === '0') return false;
  // These pages of the course are newer than such scripts, and beginners follow their links.
  if (query.has('chapter') || /^(kubernetes|test)$/.test(query.get('section') ?? ''))
    query.delete('panel');
  const names = [...query.keys(), ...fragmentParameters(hash).keys()];
  const isSelectionOrRun = hash.length > 1 && !hasParameters(hash);
  return isSelectionOrRun || names.some((name) => SCRIPT_NAMES.has(name));
}

/** Returns the fields of the screen that a URL names or implies. */
export function screenOfUrl(url: Address): Partial<Screen> {
  const query = queryParameters(url.search);
  const panel = fragmentParameters(url.hash).get('panel');
  const select = readSelection(url.hash);
  if (panel) query.set('panel', panel);
  if (select) query.set('select', select);
  const panels = blockPanels(query.get('embed') ?? '');
  // `embed=path` and `embed=race` name their tab themselves.
  if (!panels.includes('map')) query.delete('tab');
  return {
    ...(panels.includes('application') && !panels.includes('map') && { view: 'application' }),
    ...(embedNames(query.get('embed') ?? '').includes('traffic') && { users: true }),
    ...(askedDetails(query) === '0' && { details: false }),
    ...(isScripted(url) && { details: true }),
    ...decodeScreen(query),
  };
}

function withoutPanel(hash: string): string {
  const parts = hash.slice(1).split('&');
  return parts.filter((part) => !part.startsWith('panel=')).join('&');
}

/** Returns a URL with these fields of its screen changed. Whatever names its cluster stays. */
export function withScreen(from: URL | string, fields: Partial<Screen>): URL {
  const url = new URL(from);
  const query = queryParameters(url.search);
  const before = String(query);
  const { details, ...others } = fields;
  const parameters = encodeScreen({ ...others, select: '' });
  for (const name of Object.keys(others)) {
    if (name in parameters) query.set(name, parameters[name]!);
    else query.delete(name);
  }
  if (fields.panel !== undefined) url.hash = withoutPanel(url.hash);
  if (fields.select !== undefined && fields.select !== readSelection(url.hash))
    url.hash = withSelection(url.hash, fields.select);
  // The defaults of these two depend on the other parameters.
  const implied = screenOfUrl({ search: String(query), hash: url.hash });
  if (fields.view && fields.view !== (implied.view ?? FIRST_SCREEN.view))
    query.set('view', fields.view);
  if (details !== undefined && details !== (implied.details ?? details))
    query.set('details', details ? '1' : '0');
  if (String(query) !== before) url.search = String(query);
  return url;
}

/** Returns a URL that names the same cluster and no screen. It keeps its choice of Details. */
export function withoutScreen(url: URL | string): URL {
  const { details: _, ...fields } = FIRST_SCREEN;
  return withScreen(url, fields);
}
