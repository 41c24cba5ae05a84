import { customTable } from '../../api/apiextensions/customTable.ts';
import { valueAt, withValueAt } from '../../api/apiextensions/valueAt.ts';
import { selectorText } from '../../api/helpers/labelSelector.ts';
import type { Kind } from '../../api/Kind.ts';
import { int32, obj, str, struct } from '../../api/fields/Field.ts';
import { invalid } from '../../api/meta/FieldError.ts';
import type { KubeObject, LabelSelector } from '../../api/meta/ObjectMeta.ts';
import { kindStruct } from '../../api/meta/ObjectMeta.ts';
import type { TablePrinter } from '../../api/meta/TablePrinter.ts';
import { age, AGE_COLUMN, column, NAME_COLUMN } from '../../api/meta/TablePrinter.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { badRequest, invalidObject, serverError } from '../status.ts';
import type { Endpoint } from './Endpoint.ts';

/** Models: autoscaling/v1 Scale */
export const SCALE = {
  group: 'autoscaling',
  version: 'v1',
  kind: 'Scale',
  fields: kindStruct('v1.Scale', {
    spec: obj(() => struct('v1.ScaleSpec', { replicas: int32() }), { always: true }),
    status: obj(
      () => struct('v1.ScaleStatus', { replicas: int32({ always: true }), selector: str() }),
      { always: true },
    ),
  }),
} as const;

interface Scalable extends KubeObject {
  readonly spec?: {
    readonly selector?: LabelSelector | Readonly<Record<string, string>>;
  };
}

interface Scale extends KubeObject {
  readonly spec?: { readonly replicas?: number };
}

/** The kinds that have a `/scale`. */
export const SCALED: ReadonlySet<string> = new Set([
  'apps/deployments',
  'apps/replicasets',
  'apps/statefulsets',
  '/replicationcontrollers',
]);

function countAt(o: KubeObject, path: string): number {
  const found = valueAt(o, path);
  return typeof found === 'number' ? found : 0;
}

const BUILT_IN_TABLE: TablePrinter = {
  columns: [
    { ...NAME_COLUMN, format: '' },
    column(
      'Desired',
      'integer',
      'replicas is the desired number of instances for the scaled object.',
    ),
    column(
      'Available',
      'integer',
      'replicas is the actual number of observed instances of the scaled object.',
    ),
    AGE_COLUMN,
  ],
  cells: (o, now) => [
    o.metadata?.name ?? '',
    countAt(o, '.spec.replicas'),
    countAt(o, '.status.replicas'),
    age(o, now),
  ],
};

/** Returns the table of a kind's `/scale`. Models: printScale, getScaleColumnsForVersion */
export function scaleTable(kind: Kind): TablePrinter {
  if (!kind.custom) return BUILT_IN_TABLE;
  return customTable([
    {
      name: 'Desired',
      type: 'integer',
      description: 'Number of desired replicas',
      jsonPath: '.spec.replicas',
    },
    {
      name: 'Available',
      type: 'integer',
      description: 'Number of actual replicas',
      jsonPath: '.status.replicas',
    },
    {
      name: 'Age',
      type: 'date',
      description: AGE_COLUMN.description,
      jsonPath: '.metadata.creationTimestamp',
    },
  ]);
}

/** What a patch sees of a custom resource without replicas. Models: invalidSpecReplicas */
const ABSENT = -(2 ** 31);

/** Returns the start of the error for a custom resource that lacks its replicas. */
function lacking(o: KubeObject, kind: Kind): string | undefined {
  const path = kind.custom?.scale?.specReplicasPath;
  return path && valueAt(o, path) === undefined ? `the spec replicas field "${path}"` : undefined;
}

function unreadable(o: KubeObject, kind: Kind): ApiResponse | undefined {
  const field = lacking(o, kind);
  return field === undefined ? undefined : serverError(`${field} does not exist`);
}

/** Returns the replicas that an object's Scale shows. */
export function replicasOf(o: KubeObject, kind: Kind): number {
  if (lacking(o, kind)) return ABSENT;
  return countAt(o, kind.custom?.scale?.specReplicasPath ?? '.spec.replicas');
}

/** Returns an object's Scale. */
export function scaleOf(given: KubeObject, kind: Kind): KubeObject {
  const o = given as Scalable;
  const { name, namespace, uid, resourceVersion, creationTimestamp } = o.metadata ?? {};
  const plain = kind.kind === 'ReplicationController';
  const paths = kind.custom?.scale;
  const text = (path: string | undefined): string => {
    const found = path === undefined ? undefined : valueAt(o, path);
    return typeof found === 'string' ? found : '';
  };
  const own = selectorText(
    plain
      ? { matchLabels: o.spec?.selector as Readonly<Record<string, string>> }
      : (o.spec?.selector as LabelSelector),
  );
  const selector = paths ? text(paths.labelSelectorPath) : own;
  const replicas = replicasOf(o, kind);
  return {
    kind: SCALE.kind,
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: replicas === 0 ? {} : { replicas },
    status: {
      replicas: countAt(o, paths?.statusReplicasPath ?? '.status.replicas'),
      ...(selector === '' ? {} : { selector }),
    },
  } as KubeObject;
}

/** Returns an object with the replicas of a Scale. */
export function scaled(given: KubeObject, old: KubeObject, kind: Kind): KubeObject | ApiResponse {
  const asked = given as Scale;
  const replicas = asked.spec?.replicas ?? 0;
  const field = lacking(old, kind);
  if (field && replicas === ABSENT) return badRequest(`${field} cannot be empty`);
  if (replicas < 0 && !kind.custom) {
    const error = invalid('spec.replicas', replicas, 'must be greater than or equal to 0');
    return invalidObject(SCALE, old.metadata?.name ?? '', [error]);
  }
  const { resourceVersion, uid } = asked.metadata ?? {};
  const metadata = {
    ...old.metadata,
    resourceVersion: resourceVersion || (kind.custom ? old.metadata?.resourceVersion : ''),
    ...(uid ? { uid } : {}),
  };
  const path = kind.custom?.scale?.specReplicasPath ?? '.spec.replicas';
  return withValueAt({ ...old, metadata }, path, replicas) as KubeObject;
}

/**
 * The `/scale` endpoint, shared by all kinds that have one.
 * Models: registry/apps/…/storage ScaleREST
 */
export const SCALE_ENDPOINT: Endpoint = {
  methods: ['GET', 'PUT', 'PATCH'],
  body: SCALE,
  shown: scaleOf,
  unreadable,
  merge: scaled,
};
