import { START_NOTE } from './startNote.ts';

/** The Pod annotation that describes a stand-in; with `.CONTAINER` for a single container. */
export const STAND_IN_ANNOTATION = 'kubarium/stand-in';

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

/** Is part of every Event and warning that announces a stand-in. */
export const STAND_IN_NOTE = /program is a stand-in/;

/** What the log and the event of a stand-in say about a success that is not described. */
export const ASSUMED = 'the code did not run, and exit 0 is assumed';

/** What they say about a stand-in whose ports are neither declared nor described. */
export const ANY_PORT = 'is assumed to answer HTTP on whichever port is called';

/** Ends the Event about a probe whose result depends on a program that is not modelled. */
export const ASSUMED_PROBE = 'the probe is assumed to pass';

/** Ends the Event about a script that uses a file of an image whose files are unknown. */
export const ASSUMED_FILE = 'the steps that need it are assumed to succeed';

/** Returns whether a note tells of an assumption, and not of a feature whose absence makes something fail. */
export function isAssumption(note: string): boolean {
  return (
    STAND_IN_NOTE.test(note) ||
    START_NOTE.test(note) ||
    note.includes(ASSUMED_PROBE) ||
    note.includes(ASSUMED_FILE)
  );
}
