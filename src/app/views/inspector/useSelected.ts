import type { ComponentRow, NodeRow, ObjectRow, PodRow } from '../../../protocol/rows.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { keyOfSelection } from '../../base/stores/selectedKey.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';
import { useRowsOf } from '../../base/stores/wanted.ts';

/** The selected thing, with the row that the picture draws of it. `key`: `Pod/default/web`. */
export type Selected =
  | { readonly type: 'pod'; readonly key: string; readonly row: PodRow }
  | { readonly type: 'node'; readonly key: string; readonly row: NodeRow }
  | { readonly type: 'object'; readonly key: string; readonly row: ObjectRow }
  | { readonly type: 'component'; readonly row: ComponentRow };

/** Returns the selection, or undefined when there is none or it no longer exists. */
export function useSelected(): Selected | undefined {
  const id = useLateSelection();
  // Keeps the previous selection's row until the next one is rendered.
  useRowsOf(keyOfSelection(id));
  const pod = useCluster((s) => s.pods.get(id));
  const object = useCluster((s) => s.objects[id]);
  const component = useCluster((s) => s.components[id]);
  const node = useCluster((s) => (id.startsWith('Node/') ? s.nodes[id.slice(5)] : undefined));
  if (pod) return { type: 'pod', key: keyOfRow('Pod', pod), row: pod };
  if (object) return { type: 'object', key: keyOfRow(object.kind, object), row: object };
  if (node) return { type: 'node', key: `Node/${node.name}`, row: node };
  if (component) return { type: 'component', row: component };
  return undefined;
}
