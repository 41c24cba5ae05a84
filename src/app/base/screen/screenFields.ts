import { SCENE_NAMES } from '../../../protocol/sceneNames.ts';
import { SUBVIEW_NAMES } from '../../../protocol/subviews.ts';
import { useAccessForm } from '../stores/accessForm.ts';
import { INSPECTOR_TABS } from '../stores/inspectorTab.ts';
import { LARGE_VIEWS } from '../stores/largeView.ts';
import { panelNamed } from '../stores/panels.ts';
import { TRAFFIC_TABS } from '../stores/trafficTab.ts';
import { SERVICES_MAX } from '../../../protocol/servicesMax.ts';
import { REQUEST_LEGS } from '../stores/requestLegs.ts';
import { VIEWS } from '../stores/views.ts';
import type { Screen } from './Screen.ts';
import { CLOSE_UP_FORM, POD_LANES } from '../../../protocol/timeSettings.ts';

/** How a field of a screen is written as text, and when it matters. */
interface Field<Value> {
  readonly initial: Value;
  /** Returns undefined for an invalid text. */
  readonly parse: (text: string) => Value | undefined;
  readonly format?: (value: Value) => string;
  /** The valid texts, or else their form, for error messages. */
  readonly choices?: readonly string[];
  readonly form?: string;
  /** Returns whether the field affects what a screen shows. By default it always does. */
  readonly isShown?: (screen: Screen) => boolean;
  /** Changing the field leads to another place, from which the browser's Back button returns. */
  readonly isPlace?: boolean;
}

const TEXT: Field<string> = { initial: '', parse: (text) => text };

const FLAG: Field<boolean> = {
  initial: false,
  choices: ['0', '1'],
  parse: (text) => (text === '0' || text === '1' ? text === '1' : undefined),
  format: (isOn) => (isOn ? '1' : '0'),
};

function oneOf<const Value extends string>(choices: readonly Value[]) {
  return {
    initial: choices[0]!,
    choices,
    parse: (text: string) => choices.find((one) => one === text),
  };
}

function wholeNumber(max: number, form: string): Field<number> {
  return {
    initial: 0,
    form,
    parse: (text) => (/^\d+$/.test(text) && Number(text) <= max ? Number(text) : undefined),
  };
}

function matching(pattern: RegExp, form: string): Field<string> {
  return { initial: '', form, parse: (text) => (pattern.test(text) ? text : undefined) };
}

const inCluster = ({ view }: Screen): boolean => view === 'cluster';
const inApplication = ({ view }: Screen): boolean => view === 'application';
const inTraffic = ({ view }: Screen): boolean => view === 'traffic';
const hasParties = (screen: Screen): boolean => inTraffic(screen) || screen.users;
const inScene = ({ scene }: Screen): boolean => scene !== '';
const showing = (show: Screen['show']) => (screen: Screen) =>
  inApplication(screen) && screen.show === show;
const atTab = (tab: Screen['tab']) => (screen: Screen) => inTraffic(screen) && screen.tab === tab;

/** The fields of a screen, in the order in which a URL lists them. */
export const FIELDS: { readonly [Name in keyof Screen]: Field<Screen[Name]> } = {
  view: { ...oneOf(VIEWS), isPlace: true },
  details: FLAG,
  select: TEXT,
  inspect: oneOf(INSPECTOR_TABS),
  panel: { initial: '', parse: panelNamed, isPlace: true },
  enlarged: FLAG,
  section: { ...TEXT, isShown: ({ panel }) => panel === 'lessons', isPlace: true },
  chapter: { ...TEXT, isShown: ({ panel }) => panel === 'lessons', isPlace: true },
  why: { ...matching(/^Pod\/[^/]+\/[^/]+$/, 'Pod/NAMESPACE/NAME'), isPlace: true },
  users: FLAG,

  namespace: { ...TEXT, isShown: inCluster },
  system: { ...FLAG, isShown: inCluster },
  workload: { ...TEXT, isShown: inCluster, isPlace: true },
  overview: { ...oneOf(LARGE_VIEWS), isShown: inCluster, isPlace: true },

  show: { ...oneOf(['diagram', ...SUBVIEW_NAMES]), isShown: inApplication, isPlace: true },
  subject: { ...TEXT, isShown: inApplication, isPlace: true },
  unfold: { ...TEXT, isShown: showing('diagram') },
  focus: { ...TEXT, isShown: showing('diagram'), isPlace: true },
  rollout: {
    ...matching(
      /^(?:Deployment|StatefulSet|DaemonSet)\/[^/]+\/[^/]+$/,
      'Deployment/NAMESPACE/NAME',
    ),
    isShown: showing('diagram'),
    isPlace: true,
  },
  cell: {
    initial: '',
    form: 'FROM~TO',
    parse(text) {
      const [from, to] = text.split('~');
      return from && to ? { from, to } : undefined;
    },
    format: (cell) => cell && `${cell.from}~${cell.to}`,
    isShown: showing('matrix'),
  },
  access: {
    initial: useAccessForm.getInitialState(),
    form: 'VERB,RESOURCE,NAMESPACE,NAME',
    parse(text) {
      const [verb = '', resource, namespace = 'default', ...name] = text.split(',');
      return resource === undefined ? undefined : { verb, resource, namespace, name: name.join() };
    },
    format: ({ verb, resource, namespace, name }) => [verb, resource, namespace, name].join(),
    isShown: showing('access'),
  },
  row: { ...TEXT, isShown: showing('time') },
  lane: { ...oneOf(POD_LANES), initial: '', isShown: showing('time') },
  closeup: { ...matching(CLOSE_UP_FORM, 'SECONDS~SECONDS, none'), isShown: showing('time') },
  since: { ...wholeNumber(Number.MAX_SAFE_INTEGER, 'MICROSECONDS'), isShown: showing('time') },
  table: { ...FLAG, isShown: showing('time') },

  tab: { ...oneOf(TRAFFIC_TABS), isShown: inTraffic, isPlace: true },
  leg: { ...oneOf(REQUEST_LEGS), initial: 'service', isShown: atTab('path'), isPlace: true },
  target: { ...TEXT, isShown: hasParties },
  client: { ...TEXT, isShown: hasParties },
  rules: { ...FLAG, isShown: atTab('path'), isPlace: true },
  node: { ...TEXT, isShown: (screen) => atTab('path')(screen) && screen.rules },
  services: { ...wholeNumber(SERVICES_MAX, `1–${SERVICES_MAX}`), isShown: inTraffic },
  backend: { ...oneOf(['iptables-legacy', 'iptables-nft']), isShown: atTab('race') },

  scene: { ...oneOf(SCENE_NAMES), initial: '', isPlace: true },
  beat: { ...TEXT, isShown: inScene },
  moment: { ...wholeNumber(Number.MAX_SAFE_INTEGER, 'MICROSECONDS'), isShown: inScene },
  about: { ...TEXT, isShown: inScene },
};

/** The names of the fields, and so of their URL parameters. */
export const FIELD_NAMES = Object.keys(FIELDS) as readonly (keyof Screen)[];

/** The screen of a first visit. */
export const FIRST_SCREEN = Object.fromEntries(
  FIELD_NAMES.map((name) => [name, FIELDS[name].initial]),
) as unknown as Screen;

/** Returns the named fields of a screen. */
export function pickFields(screen: Screen, names: readonly (keyof Screen)[]): Partial<Screen> {
  return Object.fromEntries(names.map((name) => [name, screen[name]]));
}

const SCENE_FIELDS = ['scene', 'beat', 'moment', 'about'] as const;

/** Closes whatever is about an object or an event, which another cluster would not have. */
export const NO_OBJECTS = pickFields(FIRST_SCREEN, [
  'why',
  'namespace',
  'show',
  'subject',
  'unfold',
  'focus',
  'rollout',
  'cell',
  'target',
  'client',
  'node',
  ...SCENE_FIELDS,
]);

/** Returns a screen without the choices that were made in views which it does not show. */
export function shownFields(screen: Screen): Partial<Screen> {
  return pickFields(
    screen,
    FIELD_NAMES.filter((name) => FIELDS[name].isShown?.(screen) ?? true),
  );
}

/** Returns the choices within the views, without the panels, tables and scenes that are open over them. */
export function viewFields(screen: Screen): Partial<Screen> {
  const over = new Set<keyof Screen>(['select', 'panel', 'enlarged', 'why', ...SCENE_FIELDS]);
  return pickFields(
    screen,
    FIELD_NAMES.filter((name) => !over.has(name)),
  );
}

/** Returns whether two screens differ in no more than their settings and selection. */
export function isSamePlace(one: Partial<Screen>, other: Partial<Screen>): boolean {
  // What follows the key in a subject, such as a port or a container, is a setting.
  const placeIn = (screen: Partial<Screen>, name: keyof Screen) =>
    name === 'subject' ? screen.subject?.split(':')[0] : screen[name];
  return FIELD_NAMES.every(
    (name) => !FIELDS[name].isPlace || placeIn(one, name) === placeIn(other, name),
  );
}
