import type { Kind } from '../../api/Kind.ts';
import { apiVersionOf } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { SimTime } from '../../sim/time.ts';
import { partialOf } from './partialMetadata.ts';

interface TableOptions {
  /** Version of meta.k8s.io. */
  readonly version: string;
  readonly include: string;
  readonly now: SimTime;
}

/** Adds kind and apiVersion, which list items omit and table rows include. */
function typed(o: KubeObject, kind: Kind): KubeObject {
  return o.kind ? o : { kind: kind.kind, apiVersion: apiVersionOf(kind), ...o };
}

function included(o: KubeObject, kind: Kind, options: TableOptions): unknown {
  if (options.include === 'None') return null;
  return options.include === 'Object' ? typed(o, kind) : partialOf(o, options.version);
}

/** Objects as rows of their kind's table. Models: meta/v1 Table, apiserver response.go asTable */
export function tableOf(
  kind: Kind,
  items: readonly KubeObject[],
  metadata: Readonly<Record<string, unknown>>,
  {
    options,
    columns = true,
  }: { readonly options: TableOptions; readonly columns?: boolean | undefined },
): KubeObject {
  const { continue: next, ...plain } = metadata;
  return {
    kind: 'Table',
    apiVersion: `meta.k8s.io/${options.version}`,
    metadata: next ? metadata : plain,
    columnDefinitions: columns ? kind.table.columns : null,
    rows: items.map((o) => {
      const conditions = kind.table.conditions?.(o) ?? [];
      return {
        cells: kind.table.cells(o, options.now),
        ...(conditions.length > 0 ? { conditions } : {}),
        object: included(o, kind, options),
      };
    }),
  } as KubeObject;
}
