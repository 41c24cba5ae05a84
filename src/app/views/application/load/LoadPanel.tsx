import { LoadResults } from '../../../panels/load/LoadResults.tsx';
import { useLoad } from './loadStore.ts';

/** The results of the cluster's load, whether the browser or a Pod sends it. */
export function LoadPanel() {
  const load = useLoad((s) => s.load);
  return load && <LoadResults load={load} />;
}
