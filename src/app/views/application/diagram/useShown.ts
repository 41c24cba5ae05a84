import { useMemo } from 'react';
import type { Application, AppNamespace } from '../../../../protocol/application.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { Faces, type ShownState } from '../overview/faces.ts';
import type { Graph } from '../overview/Graph.ts';
import { graphOf } from '../overview/graphOf.ts';
import { hasGatewayApi } from '../gateway/usePicture.ts';
import { narrowedApplication } from '../still/focusedApplication.ts';
import { useDiagram } from './diagramStore.ts';
import { namespaceInKey, namespaceKey } from './layout/keys.ts';
import { shownCalls } from './layout/spoken.ts';
import { unitedApplication } from './layout/united.ts';
import { matchesOf } from './matches.ts';
import type { States } from './states.ts';
import { useWording, type Wording } from './useWording.ts';

/** What the live diagram has to draw, in whichever form. */
export interface Shown {
  /** The Namespaces that are drawn, with the objects of all states that share the layout. */
  readonly all: Application;
  /** The names of those that are not folded. */
  readonly open: ReadonlySet<string>;
  readonly graph: Graph;
  /** The cluster or its draft. */
  readonly state: ShownState;
  readonly faces: Faces;
  readonly wording: Wording;
  /** The keys of what Find has found, while it has a text. */
  readonly found: readonly string[] | undefined;
  /** The keys of what should not be folded, the most important first. */
  readonly wanted: readonly string[];
}

/** Returns a list that keeps its identity while its content stays. */
function useSame(keys: readonly string[]): readonly string[] {
  const text = JSON.stringify(keys);
  return useMemo(() => JSON.parse(text) as string[], [text]);
}

/** Returns the states that share the layout. What the last action has deleted keeps its place. */
function useVersions({
  now: { facts, before, changes },
  drafting,
}: States): readonly Application[] {
  const drafted = drafting?.draft.facts;
  return useMemo(() => {
    const deleted = [...changes.objects].flatMap(([key, { is }]) =>
      is === 'deleted' && !key.startsWith('Pod/') ? key : [],
    );
    const gone =
      before && deleted[0] ? [{ ...narrowedApplication(before, new Set(deleted)), calls: [] }] : [];
    return [...gone, facts, ...(drafted ? [drafted] : [])];
  }, [facts, before, changes, drafted]);
}

/** Returns what the diagram draws. A system Namespace opens only for a reason, and is a folded card with `showsSystem` or if it is called. */
export function useShown(states: States, showsSystem: boolean): Shown {
  const { now, drafting } = states;
  const draft = drafting?.is === 'shown' ? drafting.draft : undefined;
  const { facts, findings, changes } = draft ?? now;
  const versions = useVersions(states);
  const wording = useWording([...versions, now.before ?? facts].some(hasGatewayApi));
  const showsCauses = useCan('seeCauses');
  const passed = useApplication((s) => (showsCauses ? undefined : s.reached));
  const reached = useMemo(() => passed && new Set(passed), [passed]);
  const query = useDiagram((s) => s.query.trim());
  const found = useMemo(() => (query ? matchesOf(facts, query) : undefined), [facts, query]);
  const unfolded = useApplication((s) => s.unfolded);
  const focus = useApplication((s) => s.focus);
  const troubled = [...now.findings, ...(drafting?.draft.findings ?? [])].map(({ at }) => at);
  const chosen = Object.keys(unfolded).flatMap((name) =>
    unfolded[name] ? namespaceKey(name) : [],
  );
  const wanted = useSame([...(found ?? []), ...chosen.toReversed(), ...troubled]);
  const opening = useSame([
    ...new Set([...wanted, ...now.subject, ...(drafting?.draft.subject ?? [])].map(namespaceInKey)),
  ]);
  const focused = namespaceInKey(focus);
  const drawn = useMemo(() => {
    const isOpen = ({ name, system, complete }: AppNamespace): boolean =>
      complete && (name === focused || (unfolded[name] ?? (!system || opening.includes(name))));
    const { namespaces, calls } = unitedApplication(versions);
    const own = new Set(namespaces.flatMap(({ name, system }) => (system ? [] : name)));
    const called = new Set(
      shownCalls({ calls, reached }).flatMap(({ from, service }) =>
        own.has(namespaceInKey(from)) ? namespaceInKey(service) : [],
      ),
    );
    const shown = namespaces.filter(
      (ns) => own.has(ns.name) || showsSystem || isOpen(ns) || called.has(ns.name),
    );
    const names = new Set(shown.map(({ name }) => name));
    const within = versions.map((one) => ({
      ...one,
      namespaces: one.namespaces.filter(({ name }) => names.has(name)),
    }));
    return {
      all: { namespaces: shown, calls },
      graph: graphOf(within, { isOpen, reached }),
      open: shown.filter(isOpen),
    };
  }, [versions, unfolded, opening, focused, showsSystem, reached]);
  const { all, graph } = drawn;
  const names = useSame(drawn.open.map(({ name }) => name));
  const open = useMemo(() => new Set(names), [names]);
  const state = useMemo(
    (): ShownState => ({
      ...wording,
      facts,
      findings,
      changes,
      reached,
      ...(draft && { chip: draft.chip, draft: draft.part }),
    }),
    [wording, facts, findings, changes, reached, draft],
  );
  const faces = useMemo(() => new Faces(graph, state), [graph, state]);
  return useMemo(
    () => ({ all, open, graph, state, faces, wording, found, wanted }),
    [all, open, graph, state, faces, wording, found, wanted],
  );
}
