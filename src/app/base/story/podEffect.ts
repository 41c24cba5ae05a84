import { shortName } from '../kit/shortName.ts';

const VALUE_MAX = 40;

/** Returns the caption of a new Pod that the scheduler leaves alone, from the note of its request. */
export function podEffect(note: string): { code: string; value: string } | undefined {
  const [field, value = ''] = note.split(' ');
  if (field !== 'nodeName' && field !== 'schedulingGates') return undefined;
  return { code: `pod.${field}`, value: shortName(value, VALUE_MAX) };
}
