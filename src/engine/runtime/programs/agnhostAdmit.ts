import type { Json } from '../../go/json/jsonValue.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { YEAR_US } from '../../api/certificates/placeholders.ts';
import { SECOND } from '../../sim/time.ts';

/** What a path of agnhost's webhook decides about an AdmissionRequest. */
export interface Decision {
  readonly allowed: boolean;
  readonly status?: Json;
  readonly patch?: Json;
  readonly delayUs?: number;
  /** The handler returns no response, which makes the server panic. */
  readonly panics?: string;
}

/** A path's handler, with the place and the text of its line in the log. */
type Handler = readonly [
  decide: (request: Json, sidecarImage: string) => Decision,
  source: string,
  line: string,
];

/** The label, or the key of `data`, by which an object asks to be refused. */
const MARK = 'webhook-e2e-test';
const DISALLOW = 'webhook-disallow';

/** A review can come from curl, so no field is sure to have its type. */
function at(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((inner, key) => (isMap(inner) ? inner[key] : undefined), value);
}

function deny(message: string): Decision {
  return { allowed: false, status: { message } };
}

function add(path: string, value: unknown): Decision {
  return { allowed: true, patch: { op: 'add', path, value } };
}

/** Returns the request's resource as Go prints it. */
function resourceOf(request: Json): string {
  const parts = ['group', 'version', 'resource'].map((key) => at(request, 'resource', key));
  return `{${parts.map((part) => (typeof part === 'string' ? part : '')).join(' ')}}`;
}

/** Returns the complaint about a request for another resource than one of the core group. */
function otherResource(request: Json, resource: string): string | undefined {
  const expected = `{ v1 ${resource}}`;
  return resourceOf(request) === expected ? undefined : `expect resource to be ${expected}`;
}

function panicUnless(request: Json, resource: string): Decision | undefined {
  const panics = otherResource(request, resource);
  return panics === undefined ? undefined : { allowed: false, panics };
}

function containerNames(request: Json, list: string): readonly string[] {
  const containers = at(request, 'object', 'spec', list);
  const names = Array.isArray(containers) ? containers.map((c) => at(c, 'name')) : [];
  return names.filter((name) => typeof name === 'string');
}

/** A deletion has no new object, which the handlers that read it as plain JSON do not expect. */
function unreadable(object: unknown): Decision | undefined {
  return isMap(object) ? undefined : deny('unexpected end of JSON input');
}

function addLabel(request: Json): Decision {
  const labels = at(request, 'object', 'metadata', 'labels');
  if (!isMap(labels) || Object.keys(labels).length === 0)
    return unreadable(request['object']) ?? add('/metadata/labels', { 'added-label': 'yes' });
  const value = labels['added-label'];
  if (value === 'yes') return { allowed: true };
  const op = value === undefined ? 'add' : 'replace';
  return { allowed: true, patch: { op, path: '/metadata/labels/added-label', value: 'yes' } };
}

function admitPod(request: Json): Decision {
  const other = otherResource(request, 'pods');
  if (other) return deny(other);
  const mark = at(request, 'object', 'metadata', 'labels', MARK);
  if (mark === 'wait-forever') return { allowed: false, delayUs: YEAR_US };
  const names = containerNames(request, 'containers').filter((name) => name.includes(DISALLOW));
  const unwanted = [...(mark === DISALLOW ? ['label'] : []), ...names.map(() => 'container name')];
  if (unwanted.length === 0) return { allowed: true };
  return deny(unwanted.map((what) => `the pod contains unwanted ${what};`).join(' '));
}

function admitAttachment(request: Json): Decision {
  const { name, subResource, object } = request;
  if (name !== 'to-be-attached-pod') return { allowed: true };
  const other = otherResource(request, 'pods');
  if (other) return deny(`${other}, got ${resourceOf(request)}`);
  if (subResource !== 'attach')
    return deny(
      `expect subresource to be attach, got ${typeof subResource === 'string' ? subResource : ''}`,
    );
  return at(object, 'stdin') === true && at(object, 'container') === 'container1'
    ? deny(`attaching to pod '${name}' is not allowed`)
    : { allowed: true };
}

function addInitContainer(request: Json): Decision {
  const name = 'webhook-added-init-container';
  const isWanted =
    at(request, 'object', 'metadata', 'name') === 'webhook-to-be-mutated' &&
    !containerNames(request, 'initContainers').includes(name);
  const patched = add('/spec/initContainers', [
    { image: 'webhook-added-image', name, resources: {} },
  ]);
  return panicUnless(request, 'pods') ?? (isWanted ? patched : { allowed: true });
}

function addSidecar(request: Json, image: string): Decision {
  const message = 'No image specified by the sidecar-image parameter';
  if (image === '') return { allowed: false, status: { status: 'Failure', message, code: 500 } };
  const name = 'webhook-added-sidecar';
  const isThere = containerNames(request, 'containers').includes(name);
  const patched = add('/spec/containers/-', { image, name, resources: {} });
  return panicUnless(request, 'pods') ?? (isThere ? { allowed: true } : patched);
}

/** Judges the `data` of a ConfigMap or a custom resource. Its words go into `reason`, not `message`. */
function admitData(request: Json, noun: string, unwanted: string): Decision {
  const { operation, object, oldObject } = request;
  const isDeleted = operation === 'DELETE';
  const mark = at(isDeleted ? oldObject : object, 'data', MARK);
  if (mark !== (isDeleted ? 'webhook-nondeletable' : DISALLOW)) return { allowed: true };
  const reason = isDeleted
    ? `the ${noun} cannot be deleted because it contains unwanted key and value`
    : `the ${noun} contains unwanted ${unwanted}`;
  return { allowed: false, status: { reason } };
}

/** Adds the second stage only after the first, so that two calls show their order. */
function addStage(request: Json): Decision {
  const has = (key: string): boolean => at(request, 'object', 'data', key) === 'yes';
  if (has('mutation-stage-1')) return add('/data/mutation-stage-2', 'yes');
  return has('mutation-start') ? add('/data/mutation-stage-1', 'yes') : { allowed: true };
}

function admitDefinition(request: Json): Decision {
  const known = ['v1beta1', 'v1'].map(
    (version) => `{apiextensions.k8s.io ${version} customresourcedefinitions}`,
  );
  if (!known.includes(resourceOf(request)))
    return deny(
      `expect resource to be one of [${known.join(', ')}] but got ${resourceOf(request)}`,
    );
  return at(request, 'object', 'metadata', 'labels', MARK) === DISALLOW
    ? deny('the crd contains unwanted label')
    : { allowed: true };
}

/** Returns the handler of a path. Models: test/images/agnhost/webhook */
export function admitHandler(path: string): Handler | undefined {
  const handlers: Readonly<Record<string, Handler>> = {
    '/always-allow-delay-5s': [
      () => ({ ...deny('this webhook allows all requests'), allowed: true, delayUs: 5 * SECOND }),
      'alwaysallow.go:29',
      'always-allow-with-delay sleeping for 5 seconds',
    ],
    '/always-deny': [
      () => deny('this webhook denies all requests'),
      'alwaysdeny.go:27',
      'calling always-deny',
    ],
    '/add-label': [addLabel, 'addlabel.go:41', 'calling add-label'],
    '/pods': [admitPod, 'pods.go:40', 'admitting pods'],
    '/pods/attach': [admitAttachment, 'pods.go:146', 'handling attaching pods'],
    '/mutating-pods': [addInitContainer, 'pods.go:119', 'mutating pods'],
    '/mutating-pods-sidecar': [addSidecar, 'pods.go:119', 'mutating pods'],
    '/configmaps': [
      (r) => panicUnless(r, 'configmaps') ?? admitData(r, 'configmap', 'key and value'),
      'configmap.go:37',
      'admitting configmaps',
    ],
    '/mutating-configmaps': [
      (r) => panicUnless(r, 'configmaps') ?? addStage(r),
      'configmap.go:77',
      'mutating configmaps',
    ],
    '/custom-resource': [
      (r) => admitData(r, 'custom resource', 'data'),
      'customresource.go:67',
      'admitting custom resource',
    ],
    '/mutating-custom-resource': [
      (r) => unreadable(r['object']) ?? addStage(r),
      'customresource.go:37',
      'mutating custom resource',
    ],
    '/crd': [admitDefinition, 'crd.go:31', 'admitting crd'],
  };
  return Object.hasOwn(handlers, path) ? handlers[path] : undefined;
}
