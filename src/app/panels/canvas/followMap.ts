import { createStore, type StoreApi } from 'zustand';
import { shallow } from 'zustand/shallow';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import { useLogin } from '../../base/stores/login.ts';
import { onSeconds } from '../../base/stores/onSeconds.ts';
import { can, onPermission } from '../../base/stores/permissions.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useReal } from '../../base/stores/realStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { type MapChoices, type MapFacts, readMap } from './facts/readMap.ts';
import { faultOf } from './faultSubject.ts';

/** The facts of the live map. Each machine selects its own, so a change renders only that machine. */
export interface LiveFacts {
  readonly store: StoreApi<MapFacts>;
  /** Reads them again whenever the cluster or a choice changes, until the returned function is called. */
  readonly follow: () => () => void;
}

function pageChoices(): MapChoices {
  const { selected, details, namespace, system } = useView.getState();
  const playback = usePlayback.getState();
  return {
    selected,
    details,
    namespace,
    system,
    home: useReal.getState()?.namespace || namespaceOf(useContextOf.getState()),
    login: useLogin.getState(),
    fault: faultOf(playback),
    lit: playback.story?.hops[playback.lit - 1],
    hidesCauses: !can('seeCauses'),
    hidesSymptoms: !can('seeSymptoms'),
  };
}

/** Workloads keep their letters when the user returns to the map. */
let latest: MapFacts | undefined;

/** Returns the facts of the page's cluster. */
export function followMap(omitsPods: boolean): LiveFacts {
  /** The rows that the counters are from. With Details, they are renewed once a second. */
  let counted: MapChoices['counted'];
  let sources: object | undefined;
  const read = (): MapFacts => {
    const cluster = readCluster();
    counted = useView.getState().details ? (counted ?? cluster.components) : undefined;
    const { epoch, nodes, components, pods, objects } = cluster;
    const choices = { ...pageChoices(), omitsPods, counted };
    const present = { ...choices, epoch, nodes, components, pods, objects };
    if (!shallow(sources, present)) latest = readMap(cluster, choices, latest);
    sources = present;
    return latest!;
  };
  const store = createStore(read);
  const update = (): void => store.setState(read(), true);
  const count = (): void => {
    if (!counted) return;
    counted = undefined;
    update();
  };
  function follow(): () => void {
    update();
    const stops = [
      ...[useCluster, useView, usePlayback, useReal, useContextOf, useLogin].map((source) =>
        source.subscribe(update),
      ),
      onPermission('seeCauses', update),
      onPermission('seeSymptoms', update),
      onSeconds(count),
    ];
    return () => stops.forEach((stop) => stop());
  }
  return { store, follow };
}
