import { apiPath } from '../../../api/apiPath.ts';
import type { Pod } from '../../../api/core/pod/fields.ts';
import type { FlagTable } from '../../../kubectl/cli/flags.ts';
import {
  FILE_FLAGS,
  PRINT_FLAGS,
  SELECT_FLAGS,
  WRITE_FLAGS,
} from '../../../kubectl/cli/flagTables.ts';
import { ExitError } from '../../../kubectl/errors.ts';
import { requireKind } from '../../../kubectl/typeNames.ts';
import { ANNOTATE } from '../../../kubectl/verbs/annotate.ts';
import type { ChangingVerb } from '../../../kubectl/verbs/ChangingVerb.ts';
import { CREATE_CONFIG_MAP, CREATE_SECRET_GENERIC } from '../../../kubectl/verbs/dataGenerators.ts';
import { DELETE_FLAGS } from '../../../kubectl/verbs/deletion.ts';
import { createOne, replaceOne } from '../../../kubectl/verbs/fromManifest.ts';
import type { ObjectGenerator } from '../../../kubectl/verbs/generating.ts';
import {
  createGenerated,
  generatedObject,
  nameArgument,
} from '../../../kubectl/verbs/generating.ts';
import { GET_FLAGS } from '../../../kubectl/verbs/getting.ts';
import { LABEL } from '../../../kubectl/verbs/label.ts';
import { CREATE_DEPLOYMENT, CREATE_NAMESPACE } from '../../../kubectl/verbs/objectGenerators.ts';
import { PATCH } from '../../../kubectl/verbs/patch.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import { applyOne, changeEach, remove, restart, scale, sendEach } from './changing.ts';
import { get } from './get.ts';
import type { InClusterCall } from './InClusterCall.ts';
import { readTarget } from './reading.ts';

/** A verb of kubectl in a Pod. */
export interface Verb {
  /** Any other flag is not modelled. */
  readonly flags: FlagTable;
  readonly required?: readonly string[] | undefined;
  /** Throws a failure, or returns those after which it has gone on. */
  run(call: InClusterCall): readonly Error[] | void;
}

const TEXT = { type: 'string' } as const;
const SELECTOR = { selector: SELECT_FLAGS['selector']! };
const MANIFEST_FLAGS = { ...FILE_FLAGS, ...PRINT_FLAGS, ...WRITE_FLAGS, ...SELECTOR };

function changing(verb: ChangingVerb): Verb {
  return { flags: verb.flags, run: (call) => changeEach(call, verb) };
}

function generating(
  g: ObjectGenerator,
  flags: FlagTable = { ...PRINT_FLAGS, ...WRITE_FLAGS },
): Verb {
  return {
    flags: { ...flags, ...g.flags },
    required: g.required,
    run(call) {
      // Only `run` takes the container's arguments without `--`.
      const name = (g === RUN && call.args[0]) || nameArgument(call);
      const made = g.make(call, name, call.args.slice(1));
      call.perform(createGenerated(call, made, 'created', g));
    },
  };
}

/** Guides on RBAC try this in a Pod, to show what its ServiceAccount may not do. */
const RUN: ObjectGenerator = {
  flags: { image: TEXT, restart: { type: 'string', initial: 'Always' } },
  required: ['image'],
  manager: 'kubectl-run',
  make({ flags }, name, args) {
    const containers = [{ name, image: flags.text('image'), ...(args.length > 0 && { args }) }];
    const spec = { containers, restartPolicy: flags.text('restart') };
    return generatedObject('v1', 'Pod', { name, labels: { run: name } }, { spec });
  },
};

function logs(call: InClusterCall): void {
  const [pod = '', container = call.flags.text('container')] = call.args;
  const target = call.targets([pod.includes('/') ? pod : `pod/${pod}`]).targets[0]!;
  if (target.kind.kind !== 'Pod')
    throw new NotModelled('the logs of a workload for kubectl in a Pod');
  const { metadata, spec } = readTarget(call, target) as Pod;
  const name =
    container ||
    metadata?.annotations?.['kubectl.kubernetes.io/default-container'] ||
    spec!.containers![0]!.name!;
  const tail = call.flags.int('tail');
  const query = { container: name, ...(tail >= 0 && { tailLines: String(tail) }) };
  const path = apiPath(target.kind, target.namespace, target.name, 'log');
  call.env.out(call.text({ method: 'GET', path, query }));
}

function canI(call: InClusterCall): void {
  const [verb, object = '', second] = call.args;
  const [type = '', name = second] = object.split('/');
  if (object.startsWith('/')) throw new NotModelled('kubectl auth can-i for a URL in a Pod');
  const { group, resource } =
    type === '*' ? { group: '', resource: type } : requireKind(call.kinds, type);
  const namespace = call.flags.bool('all-namespaces') ? '' : call.namespace;
  const subresource = call.flags.text('subresource');
  const { status } = call.ask({
    method: 'POST',
    path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    headers: { 'content-type': 'application/json' },
    body: { spec: { resourceAttributes: { namespace, verb, group, resource, name, subresource } } },
  }) as { status: { allowed: boolean } };
  call.env.out(status.allowed ? 'yes\n' : 'no\n');
  if (!status.allowed) throw new ExitError(1);
}

/** The verbs of kubectl in a Pod. */
export const VERBS = new Map<string, Verb>([
  ['get', { flags: GET_FLAGS, run: get }],
  [
    'apply',
    {
      flags: {
        ...MANIFEST_FLAGS,
        'server-side': { type: 'bool' },
        'force-conflicts': { type: 'bool' },
        overwrite: { type: 'bool', initial: 'true' },
      },
      run: (call) => sendEach(call, applyOne),
    },
  ],
  ['patch', changing(PATCH)],
  ['label', changing(LABEL)],
  ['annotate', changing(ANNOTATE)],
  ['replace', { flags: MANIFEST_FLAGS, run: (call) => sendEach(call, replaceOne) }],
  ['delete', { flags: DELETE_FLAGS, run: remove }],
  ['create', { flags: MANIFEST_FLAGS, run: (call) => sendEach(call, createOne) }],
  ['create configmap', generating(CREATE_CONFIG_MAP)],
  ['create secret generic', generating(CREATE_SECRET_GENERIC)],
  ['create deployment', generating(CREATE_DEPLOYMENT)],
  ['create namespace', generating(CREATE_NAMESPACE)],
  ['run', generating(RUN, {})],
  [
    'scale',
    {
      flags: { ...SELECT_FLAGS, ...FILE_FLAGS, replicas: { type: 'int' } },
      required: ['replicas'],
      run: scale,
    },
  ],
  ['rollout restart', { flags: SELECTOR, run: restart }],
  [
    'logs',
    {
      flags: { container: { type: 'string', short: 'c' }, tail: { type: 'int', initial: '-1' } },
      run: logs,
    },
  ],
  [
    'auth can-i',
    { flags: { 'all-namespaces': SELECT_FLAGS['all-namespaces']!, subresource: TEXT }, run: canI },
  ],
]);
