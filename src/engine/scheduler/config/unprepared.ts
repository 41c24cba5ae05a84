import type { Plugin } from '../framework/Plugin.ts';
import { errorStatus } from '../framework/PluginStatus.ts';

/** Errors of plugins whose PreFilter or PreScore state is missing; other plugins need none. */
const FILTERS: Readonly<Record<string, string>> = {
  InterPodAffinity: 'error reading "PreFilterInterPodAffinity" from cycleState: not found',
  NodeDeclaredFeatures: 'error reading "PreFilterNodeDeclaredFeatures" from cycle-state: not found',
  NodePorts: 'reading "PreFilterNodePorts" from cycleState: not found',
  NodeResourcesFit: 'error reading "PreFilterNodeResourcesFit" from cycleState: not found',
  PodTopologySpread: 'reading "PreFilterPodTopologySpread" from cycleState: not found',
  VolumeBinding: 'not found',
  VolumeRestrictions: 'cannot read "PreFilterVolumeRestrictions" from cycleState',
};
const SCORERS: Readonly<Record<string, string>> = {
  InterPodAffinity: 'failed to read "PreScoreInterPodAffinity" from cycleState: not found',
  PodTopologySpread: 'error reading "PreScorePodTopologySpread" from cycleState: not found',
  TaintToleration: 'failed to read "PreScoreTaintToleration" from cycleState: not found',
};

/** Filters of a profile: one whose PreFilter the profile leaves out fails on every node. */
export function filtersAfter(filters: readonly Plugin[], pre: readonly Plugin[]): Plugin[] {
  return filters.map((p) => {
    const text = FILTERS[p.name];
    if (text === undefined || pre.includes(p)) return p;
    const failure = errorStatus(p.name, text);
    return { ...p, filter: () => failure };
  });
}

/** PreScores of a profile; the last one fails when a plugin scores whose PreScore is left out. */
export function preScoresFor(scorers: readonly Plugin[], pre: readonly Plugin[]): Plugin[] {
  const lost = scorers.find((s) => SCORERS[s.name] !== undefined && !pre.includes(s));
  if (!lost) return [...pre];
  const { name } = lost;
  const text = `running Score plugins: plugin "${name}" failed with: ${SCORERS[name]}`;
  const failure = errorStatus(name, text);
  return [...pre, { name, preScore: () => failure }];
}
