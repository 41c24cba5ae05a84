import type { Screen } from './Screen.ts';
import { FIELD_NAMES, FIELDS, FIRST_SCREEN, shownFields } from './screenFields.ts';

/** Returns whether a value of `show` is a Pod's key, which is short for `show=pod&subject=KEY`. */
export const isPodKey = (show: string): boolean => show.startsWith('Pod/');

function formatField<Name extends keyof Screen>(name: Name, value: Screen[Name]): string {
  const { format = String } = FIELDS[name];
  return format(value);
}

/** Returns the parameters for the fields that differ from those of the first screen. */
export function encodeScreen(screen: Partial<Screen>): Record<string, string> {
  const parameters: Record<string, string> = {};
  for (const name of FIELD_NAMES) {
    const text = formatField(name, screen[name] ?? FIRST_SCREEN[name]);
    if (text !== formatField(name, FIRST_SCREEN[name])) parameters[name] = text;
  }
  const { subject = '', ...others } = parameters;
  return screen.show === 'pod' && isPodKey(subject) ? { ...others, show: subject } : parameters;
}

/** Returns the fields that parameters name. Invalid values are left out. */
export function decodeScreen(parameters: URLSearchParams): Partial<Screen> {
  const fields = FIELD_NAMES.flatMap((name) => {
    const text = parameters.get(name);
    const value = text ? FIELDS[name].parse(text) : undefined;
    return value === undefined ? [] : [[name, value] as const];
  });
  const show = parameters.get('show') ?? '';
  // Traffic once had a tab Load.
  const isLoadTab = parameters.get('tab') === 'load' && parameters.get('view') === 'traffic';
  return {
    ...(show !== '' && { view: 'application' }),
    ...Object.fromEntries(fields),
    ...(isLoadTab && { view: 'cluster', users: true }),
    ...(isPodKey(show) && { show: 'pod', subject: show }),
  };
}

/**
 * Returns the query parameters of a link to a screen. They always name the view and Details, whose
 * defaults depend on the rest of the link. They leave out the selection, which is in the fragment.
 */
export function linkParameters(screen: Screen): Record<string, string> {
  return {
    view: screen.view,
    details: formatField('details', screen.details),
    ...encodeScreen({ ...shownFields(screen), select: '' }),
  };
}
