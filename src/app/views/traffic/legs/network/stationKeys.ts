import type { Crossing } from '../../../../../protocol/wholeRequest.ts';

/** Names each station so that it keeps its readout and the focus in the next request. */
export function stationKeys({ stations }: Crossing): readonly string[] {
  return stations.map(
    ({ kind }, i) => `${kind} ${stations.slice(0, i).filter((s) => s.kind === kind).length}`,
  );
}
