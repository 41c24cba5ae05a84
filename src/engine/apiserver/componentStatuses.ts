import { column, NAME_COLUMN } from '../api/meta/TablePrinter.ts';
import { negotiate } from './negotiate.ts';
import type { ApiRequest, ApiResponse } from '../api/Request.ts';
import { notFound, warned } from './status.ts';

const COMPONENTS = [
  ['controller-manager', 'kube-controller-manager', 10_257],
  ['scheduler', 'kube-scheduler', 10_259],
  ['etcd-0', 'etcd', 2379],
] as const;

const COLUMNS = [
  NAME_COLUMN,
  ...['Status', 'Message', 'Error'].map((c) => column(c, 'string', '')),
];

/**
 * Handles a GET of `componentstatuses`, or of one by name.
 * Models: pkg/registry/core/componentstatus
 */
export function componentStatuses(
  r: ApiRequest,
  wanted: string,
  isUp: (binary: string) => boolean,
): ApiResponse {
  const rows = COMPONENTS.filter(([name]) => wanted === '' || name === wanted).map(
    ([name, binary, port]) => {
      const up = isUp(binary);
      const probe = binary === 'etcd' ? '' : `Get "https://127.0.0.1:${port}/healthz": `;
      const message = up ? 'ok' : `${probe}dial tcp 127.0.0.1:${port}: connect: connection refused`;
      const conditions = [{ type: 'Healthy', status: up ? 'True' : 'False', message }];
      const object = { kind: 'ComponentStatus', apiVersion: 'v1', metadata: { name }, conditions };
      return { cells: [name, up ? 'Healthy' : 'Unhealthy', message, ''], object };
    },
  );
  if (rows.length === 0) return notFound({ group: '', resource: 'componentstatuses' }, wanted);
  const media = negotiate(r.headers?.['accept']);
  if ('code' in media) return media;
  const items = rows.map((row) => row.object);
  const table = {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: {},
    columnDefinitions: COLUMNS,
    rows,
  };
  const plain = wanted
    ? items[0]
    : { kind: 'ComponentStatusList', apiVersion: 'v1', metadata: {}, items };
  const body = media.as === 'Table' ? table : plain;
  return warned({ code: 200, body }, ['v1 ComponentStatus is deprecated in v1.19+']);
}
