import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { literals } from '../../../../protocol/markup.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { AccessForm } from '../../../base/stores/accessForm.ts';
import { objectRef } from '../../../base/story/objectKey.ts';
import type { Grant } from '../../../panels/access/grants.ts';
import { subjectKey } from '../../../panels/access/grants.ts';
import { readGrants, requestText } from '../../../views/application/access/readAccess.ts';
import { nameObjects } from '../../lastAction/nameAction.ts';
import type { Action } from '../../lastAction/readAction.ts';

/** A permission that an action has used, asked about or granted. */
interface Question {
  /** `User/jane`, `ServiceAccount/default/ci` */
  readonly subject: string;
  readonly access: AccessForm;
  /** The request has succeeded, or the action has granted it. */
  readonly isAllowed?: boolean;
}

/** A permission, with what grants it. */
export interface AccessAnswer extends Question {
  readonly grant: Grant | undefined;
}

interface RbacObject {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly subjects?: readonly Grant['subject'][];
  readonly roleRef?: { readonly kind: string; readonly name: string };
  readonly rules?: readonly Partial<
    Record<'verbs' | 'resources' | 'resourceNames', readonly string[]>
  >[];
}

const VERBS: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update' };

function keyOfUser(name: string): string {
  const [, namespace, account] = /^system:serviceaccount:([^:]+):(.+)$/.exec(name) ?? [];
  return account ? `ServiceAccount/${namespace}/${account}` : `User/${name}`;
}

function refused({ rejection }: Action): Question | undefined {
  if (!rejection?.denied?.access.resource) return undefined;
  const { user, access } = rejection.denied;
  const { verb, namespace } = access;
  const resource = [access.resource, access.subresource].filter(Boolean).join('/');
  return { subject: keyOfUser(user.username), access: { verb, resource, namespace, name: '' } };
}

/** Returns what a request with `--as` has used, or what `kubectl auth can-i` has asked about. */
function impersonated(command: ClusterCommand | undefined): Question | undefined {
  if (command?.do !== 'request') return undefined;
  const { headers = {}, path, method, body } = command;
  const user = headers['impersonate-user'];
  // The user's groups could grant more than the picture knows.
  if (!user || headers['impersonate-group']) return undefined;
  const { spec } = (body ?? {}) as {
    spec?: { resourceAttributes?: Partial<AccessForm & { subresource: string }> };
  };
  const target = objectRef(path);
  const own = method === 'GET' && !target.name ? 'list' : (VERBS[method] ?? method.toLowerCase());
  const {
    verb,
    resource = '',
    subresource,
    namespace = '',
    name = '',
  } = { verb: own, ...(spec?.resourceAttributes ?? target) };
  if (!resource || resource.endsWith('reviews')) return undefined;
  const access = {
    verb,
    resource: subresource ? `${resource}/${subresource}` : resource,
    namespace,
    name,
  };
  return { subject: keyOfUser(user), access, isAllowed: !spec?.resourceAttributes };
}

/** Returns the first permission of a role that an action has bound, or has changed while it is bound. */
async function granted({ keys }: Action, order: SendOrder): Promise<Question | undefined> {
  if (!keys.some((key) => /^(?:Cluster)?Role(?:Binding)?\//.test(key))) return undefined;
  const kinds = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'];
  const all = (await order({ ask: 'inventory', kinds })).objects as readonly RbacObject[];
  const keyOf = ({ kind, metadata }: RbacObject): string =>
    [kind, metadata?.namespace, metadata?.name].filter(Boolean).join('/');
  const roleOf = ({
    roleRef: { kind, name } = { kind: '', name: '' },
    metadata,
  }: RbacObject): string =>
    kind === 'Role' ? `Role/${metadata?.namespace}/${name}` : `${kind}/${name}`;
  const binding = all.find(
    (one) => one.subjects?.[0] && (keys.includes(keyOf(one)) || keys.includes(roleOf(one))),
  );
  if (!binding) return undefined;
  const rules = all.find((one) => keyOf(one) === roleOf(binding))?.rules ?? [];
  const rule = rules.find(({ resources }) => resources?.includes('pods')) ?? rules[0];
  const { verbs = [], resources = [], resourceNames: [name = ''] = [] } = rule ?? {};
  const first = (words: readonly string[], usual: string): string =>
    words.includes(usual) || words.includes('*') ? usual : (words[0] ?? usual);
  const access = { verb: first(verbs, 'list'), resource: first(resources, 'pods'), name };
  const namespace = binding.metadata?.namespace ?? '';
  const subject = subjectKey(binding.subjects![0]!);
  return { subject, access: { ...access, namespace }, isAllowed: rule !== undefined };
}

/** A new ServiceAccount is shown with what it may do, which is usually nothing. */
function newAccount({ keys: [key = '', other], what }: Action): Question | undefined {
  if (what !== 'POST' || other || !key.startsWith('ServiceAccount/')) return undefined;
  const { namespace } = parseKey(key);
  return { subject: key, access: { verb: 'list', resource: 'pods', namespace, name: '' } };
}

/** Returns the permission that an action is about, if it is about one. */
export async function readAccessAnswer(
  action: Action,
  order: SendOrder,
): Promise<AccessAnswer | undefined> {
  const { rejection, read, changes, keys } = action;
  const hasWorkload = keys.some((key) =>
    /^(?:Deployment|StatefulSet|DaemonSet|Job|CronJob)\//.test(key),
  );
  const question = rejection
    ? refused(action)
    : (impersonated(read ?? changes.at(-1)) ??
      newAccount(action) ??
      (hasWorkload ? undefined : await granted(action, order)));
  if (!question) return undefined;
  const [grant] = await readGrants(order, question.access, question.subject);
  // A resource's name does not tell its API group, so the answer could contradict what happened.
  const isContradicted = grant ? rejection : question.isAllowed;
  return isContradicted ? undefined : { ...question, grant };
}

/** Returns the title of a slide about a permission. */
export function nameAccess({ subject, access: { verb, resource }, grant }: AccessAnswer): string {
  const values = {
    objects: nameObjects([subject]),
    ...literals({ request: `${verb} ${resource}` }),
  };
  return translate(`proposal:result.${grant ? 'granted' : 'denied'}`, values);
}

/** Says whether a subject has a permission, and why. */
export function describeAccess({ subject, access, grant }: AccessAnswer): string {
  const request = requestText(access);
  const values = { subject: nameObjects([subject]), ...literals({ request }) };
  if (!grant) return translate('proposal:access.denied', values);
  const [binding, role] = [grant.binding, grant.role].map((key) => nameObjects([key]));
  return translate('proposal:access.granted', { ...values, binding, role });
}
