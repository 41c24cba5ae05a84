import type { PlacementRule } from '../../../../protocol/placementRules.ts';
import { shortName } from '../../../base/kit/shortName.ts';

/** The room that a caption has for a user's labels, in characters. */
const SUBJECT_MAX = 40;

/** Returns a taint, label or image without its domain, which would take the room of its value. */
export function withoutDomain(text: string): string {
  return text.replace(/^(?:[\w.-]+\/)+/, '');
}

/** Fits labels into a caption. It drops their domains, then the later labels, then the middle of the first. */
function fitted(labels: string): string {
  // No valid name has these signs, but some fields are not validated, and a translation would read them.
  const text = labels.replace(/(?:\$|\{\{|\[).*/s, '…');
  if (text.length <= SUBJECT_MAX) return text;
  const bare = text.replaceAll(/[\w.-]+\//g, '');
  if (bare.length <= SUBJECT_MAX) return bare;
  const ends = [...bare.matchAll(/,(?![^(]*\))| \|/g)].map(({ index }) => index);
  const end = ends.findLast((index) => index < SUBJECT_MAX - 1) ?? ends[0];
  return shortName(bare.slice(0, end), SUBJECT_MAX) + (end === undefined ? '' : ',…');
}

/** Returns a rule as the parameters of a caption. */
export function ruleWords({ kind, subject, topologyKey = '' }: PlacementRule) {
  return { kind, subject: fitted(subject), topology: fitted(withoutDomain(topologyKey)) };
}
