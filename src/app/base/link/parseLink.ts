import { DATAPLANES } from '../../../engine/api/Dataplane.ts';
import { suggestions } from '../../../clients/kubectl/cli/suggestions.ts';
import { ALL_SCENARIOS, scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { TEMPLATES } from '../../../course/scenarios/templates.ts';
import { LANGUAGES } from '../i18n/languages.ts';
import { durationMs } from '../session/durationMs.ts';
import { PANELS } from '../stores/panels.ts';
import type { Address, LinkStep } from './address.ts';
import { fragmentParameters, queryParameters, STEP_NAMES, linkSteps } from './address.ts';
import { BLOCK_PANELS, embedNames, FIGURES } from './blockPanels.ts';
import type { LinkProblem } from './linkStore.ts';
import { PACES } from './readSettings.ts';
import { tryNodes } from '../../../engine/api/nodes/readNodes.ts';
import { FIELD_NAMES, FIELDS } from '../screen/screenFields.ts';
import { isPodKey } from '../screen/screenCodec.ts';

const STEPS_MAX = 100;
const WAIT_MAX_MS = 3_600_000;

/** The values of the parameters that have a fixed set of them. */
export const CHOICES: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ['template', TEMPLATES.map((t) => t.id)],
  ['mode', DATAPLANES],
  ['panel', [...PANELS, 'history', 'why', 'links']],
  ['scenario', ALL_SCENARIOS.map((s) => s.id)],
  ['pace', PACES.map(String)],
  ['lang', LANGUAGES.map((l) => l.id)],
  ['theme', ['light', 'dark']],
  ['paused', ['0', '1']],
  ...FIELD_NAMES.flatMap((name) => {
    const { choices } = FIELDS[name];
    // `show` also takes the key of a Pod.
    return choices && name !== 'show' ? [[name, choices] as const] : [];
  }),
  ['embed', [...BLOCK_PANELS, ...FIGURES, 'experiment']],
  ['height', ['auto']],
  ['figure', ['0', '1']],
  ['start', ['visible', 'click']],
]);

/** These start a cluster of their own; the lessons validate them. */
const LESSON_NAMES = ['lesson', 'course', 'exam', 'lecture'];
const FRAGMENT_NAMES = [
  ...STEP_NAMES,
  'panel',
  'select',
  'lesson',
  'lecture',
  'step',
  'read',
  'experiment',
  'course',
  'chapter',
];
const NAMES = [
  ...new Set([
    ...FRAGMENT_NAMES,
    ...CHOICES.keys(),
    ...LESSON_NAMES,
    'nodes',
    'seed',
    'live',
    ...FIELD_NAMES,
  ]),
];

/** The screen parameters of release 1.1.0. */
const EARLY_FIELDS = new Set(['view', 'details', 'select', 'panel', 'show', 'tab', 'leg']);
/** Later names are never suggested, or an existing link with `session=` would warn about `section=`. */
const SUGGESTED_NAMES = NAMES.filter(
  (name) => name !== 'experiment' && (!(name in FIELDS) || EARLY_FIELDS.has(name)),
);

/** The valid parts of a link, and its mistakes. */
export interface Link {
  readonly steps: readonly LinkStep[];
  /** Are '' when absent. */
  readonly panel: string;
  readonly select: string;
  readonly problems: readonly LinkProblem[];
}

function screenProblem(name: string, value: string): LinkProblem | undefined {
  const known = FIELD_NAMES.find((field) => field === name);
  if (!known || FIELDS[known].parse(value) !== undefined) return undefined;
  if (name !== 'show') return { name, value, reason: 'form', detail: FIELDS[known].form };
  const detail = [...FIELDS.show.choices!, 'Pod/NAMESPACE/NAME'].join(', ');
  return isPodKey(value) ? undefined : { name, value, reason: 'choice', detail };
}

function valueProblem(name: string, value: string): LinkProblem | undefined {
  // This former tab of Traffic leads to the strip of what users get.
  if (name === 'tab' && value === 'load') return undefined;
  const choices = CHOICES.get(name);
  if (choices) {
    const wrong = (name === 'embed' ? embedNames(value) : [value]).find(
      (v) => !choices.includes(v),
    );
    if (wrong === undefined) return undefined;
    const [similar] = wrong.length > 3 ? suggestions(wrong.slice(0, 40), choices) : [];
    return {
      name,
      value: wrong,
      reason: similar ? 'typo' : 'choice',
      detail: similar ?? choices.join(', '),
    };
  }
  // Browsers put this character in the place of escaped bytes that are not UTF-8.
  if (value.includes('\uFFFD')) return { name, value, reason: 'encoding' };
  if (value.trim() === '') return { name, value, reason: 'empty' };
  if (name === 'wait' && !(durationMs(value) <= WAIT_MAX_MS))
    return { name, value, reason: 'wait' };
  if (name === 'seed' && !(Number.isSafeInteger(+value) && +value >= 0))
    return { name, value, reason: 'seed' };
  return screenProblem(name, value);
}

/** Other sites add parameters to a query (`utm_source`), so there only near misses are reported. */
function parameterProblem(
  name: string,
  value: string,
  inFragment: boolean,
): LinkProblem | undefined {
  if ((inFragment ? FRAGMENT_NAMES : NAMES).includes(name)) return valueProblem(name, value);
  if (NAMES.includes(name)) return { name, value, reason: 'place' };
  const similar = suggestions(name.slice(0, 40), SUGGESTED_NAMES).find(
    (n) => name.length > 3 && n[0] === name[0]!.toLowerCase(),
  );
  if (similar) return { name, value, reason: 'typo', detail: `${similar}=` };
  return inFragment
    ? { name, value, reason: 'name', detail: FRAGMENT_NAMES.join(', ') }
    : undefined;
}

function nodesProblems(query: URLSearchParams): readonly LinkProblem[] {
  const value = query.get('nodes') ?? '';
  if (valueProblem('nodes', value)) return [];
  const result = tryNodes(scenarioConfig(query.get('scenario') ?? '', 1), value);
  if (!(result instanceof Error)) return [];
  return [{ name: 'nodes', value, reason: 'nodes', output: result.message }];
}

/** Validates an address. A wrong parameter is reported and omitted; the others still apply. */
export function parseLink(address: Address): Link {
  const query = [...queryParameters(address.search)];
  const fragment = [...fragmentParameters(address.hash)];
  const all = new Map([...query, ...fragment]);
  const problems = [
    ...query.flatMap(([name, value]) => parameterProblem(name, value, false) ?? []),
    ...fragment.flatMap(([name, value]) => parameterProblem(name, value, true) ?? []),
    ...nodesProblems(queryParameters(address.search)),
  ];
  const steps = linkSteps(address).filter(({ name, value }) => !valueProblem(name, value));
  const hasOwnCluster =
    LESSON_NAMES.some((name) => all.has(name)) || address.hash.startsWith('#run=');
  const [cut] = steps.splice(hasOwnCluster ? 0 : STEPS_MAX);
  if (cut)
    problems.push({
      ...cut,
      reason: hasOwnCluster ? 'conflict' : 'count',
      detail: String(STEPS_MAX),
    });
  const panel = all.get('panel') ?? '';
  return {
    steps,
    panel: valueProblem('panel', panel) ? '' : panel,
    select: all.get('select') ?? '',
    problems,
  };
}
