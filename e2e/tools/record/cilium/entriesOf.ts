import type { MapEntries } from '../../../../src/tooling/testing/golden/ciliumCase.ts';
import { frontendLine } from '../../../../src/tooling/testing/golden/ciliumCase.ts';
import { MARKER_IP } from './scriptOf.ts';

type Fields = Readonly<Record<string, string>>;

/** Returns the lines of one map, such as `BE: ID=1 ADDR=10.244.1.1:80/TCP STATE=active`. */
function linesOf(dump: string, map: string): readonly Fields[] {
  return dump
    .split('\n')
    .filter((line) => line.startsWith(`${map}: `))
    .map((line) => line.split(/ (?=\w+=)/).map((field) => field.split('=')))
    .map((fields) => Object.fromEntries(fields.slice(1)) as Fields);
}

/** Leaves out IPv6, the recorder's own Service, and the wildcard entries, whose protocol is ANY. */
function isKept({ ADDR = '' }: Fields): boolean {
  return !ADDR.startsWith('[') && !ADDR.startsWith(`${MARKER_IP}:`) && !ADDR.endsWith('/ANY');
}

/** Returns the entries of a dump. Addresses take the place of IDs, which vary between runs. */
export function entriesOf(dump: string): MapEntries {
  const backends = linesOf(dump, 'BE').filter(isKept);
  const addresses = new Map(backends.map(({ ID, ADDR }) => [ID, ADDR]));
  const backendOf = ({ BEID }: Fields): string => addresses.get(BEID) ?? 'unknown';
  const slots = linesOf(dump, 'SVC').filter(isKept);
  slots.sort((a, b) => Number(a['SLOT']) - Number(b['SLOT']));
  const matches = linesOf(dump, 'AFF');
  const ranges = linesOf(dump, 'SRCRANGE');
  const lineOf = ({ ID, FLAGS = '', COUNT, QCOUNT, AFFTimeout }: Fields): string => {
    const isOwn = (line: Fields): boolean => line['ID'] === ID;
    // Every frontend of a Service gets its ranges, but only one with the flag reads them.
    const checked = FLAGS.includes('check source-range') ? ranges.filter(isOwn) : [];
    return frontendLine({
      flags: FLAGS,
      count: Number(COUNT),
      qcount: Number(QCOUNT),
      slots: slots.filter(isOwn).slice(1).map(backendOf),
      affinitySeconds: Number(AFFTimeout),
      affinityMatches: matches.filter(isOwn).map(backendOf),
      sourceRanges: checked.map(({ CIDR = '' }) => CIDR),
    });
  };
  return Object.fromEntries([
    ...slots.filter(({ SLOT }) => SLOT === '0').map((s) => [`frontend ${s['ADDR']}`, lineOf(s)]),
    ...backends.map(({ ADDR, STATE }) => [`backend ${ADDR}`, STATE]),
  ]) as MapEntries;
}
