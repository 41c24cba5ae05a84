/** The Pod annotation that describes a stand-in; with `.CONTAINER` for a single container. */
export const STAND_IN_ANNOTATION = 'kubarium/stand-in';

/** What the program of an image really does. All fields are optional. */
export interface StandIn {
  /** Replaces the ports that the Pod declares. */
  readonly listen?: readonly number[];
  /** It exits after this many seconds; Infinity for never. */
  readonly after?: number;
  readonly exit?: number;
  /** Without one of these variables it exits with 1. */
  readonly needs?: readonly string[];
  /** Replaces the hosts that its configuration names: `db:5432`, `http://api/items`. */
  readonly calls?: readonly string[];
  /** Its exec probes run, instead of being assumed to pass. */
  readonly probes?: 'run';
}

/** Returns the annotation's key for a container, cut to the length that a key may have. */
export function standInKey(container: string): string {
  return `${STAND_IN_ANNOTATION}.${container.slice(-54)}`;
}

/** Returns the annotation's value for a container. */
export function standInText(
  annotations: Readonly<Record<string, string>> | undefined,
  container: string,
): string | undefined {
  return annotations?.[standInKey(container)] ?? annotations?.[STAND_IN_ANNOTATION];
}

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600 };

const CALL = /^(?:[a-z][a-z\d+]*:\/\/)?[a-z][a-z\d.-]*(?::(\d{2,5}))?(?:\/[\w./~%-]*)?$/i;

function isCall(text: string): boolean {
  const found = CALL.exec(text);
  return found !== null && Number(found[1] ?? 0) <= 65_535;
}

function parseWord(word: string): StandIn | undefined {
  const [, key, value = ''] = /^(\w+)=(.+)$/.exec(word) ?? [];
  const items = value.split(',');
  const isUpTo = (text: string, max: number): boolean => /^\d+$/.test(text) && Number(text) <= max;
  if (word === 'listen=none') return { listen: [] };
  if (word === 'probes=run') return { probes: 'run' };
  if (word === 'calls=none') return { calls: [] };
  if (key === 'calls' && items.every(isCall)) return { calls: items };
  if (word === 'after=never') return { after: Infinity };
  if (key === 'listen' && items.every((port) => isUpTo(port, 65_535) && Number(port) > 0)) {
    return { listen: [...new Set(items.map(Number))] };
  }
  if (key === 'exit' && isUpTo(value, 255)) return { exit: Number(value) };
  if (key === 'needs' && items.every((name) => /^[\w.-]+$/.test(name))) return { needs: items };
  if (key !== 'after' || !/^\d{1,6}[smh]$/.test(value)) return undefined;
  return { after: Number.parseInt(value) * SECONDS[value.at(-1)!]! };
}

/** Parses `listen=80,443 after=20s exit=3 needs=DB_URL calls=db:5432`, or returns its first invalid word. */
export function parseStandIn(text: string): StandIn | { readonly invalid: string } {
  const standIn = {};
  for (const word of text.match(/\S+/g) ?? []) {
    const field = parseWord(word.replace(/[,;]$/, ''));
    if (!field) return { invalid: word };
    Object.assign(standIn, field);
  }
  return standIn;
}

/** Returns whether a text is a valid value of the annotation. */
export function isValidStandIn(text: string): boolean {
  return !('invalid' in parseStandIn(text));
}

/** Is part of every Event and warning that announces a stand-in. */
export const STAND_IN_NOTE = /program is a stand-in/;

/** What the log and the event of a stand-in say about a success that is not described. */
export const ASSUMED = 'the code did not run, and exit 0 is assumed';

/** What they say about a stand-in whose ports are neither declared nor described. */
export const ANY_PORT = 'is assumed to answer HTTP on whichever port is called';

/** Ends the Event about a probe whose result depends on a program that is not modelled. */
export const ASSUMED_PROBE = 'the probe is assumed to pass';

/** Returns whether a note tells of an assumption, and not of a feature whose absence makes something fail. */
export function isAssumption(note: string): boolean {
  return STAND_IN_NOTE.test(note) || note.includes(ASSUMED_PROBE);
}
