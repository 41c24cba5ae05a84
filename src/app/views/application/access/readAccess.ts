import { parseKey } from '../../../../protocol/keys.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { type AccessForm, useAccessForm } from '../../../base/stores/accessForm.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { accessOf, type Grant, isComponent, subjectKey } from '../../../panels/access/grants.ts';
import type { PictureSource } from '../../../base/picture/PictureEntry.ts';
import type { AccessFields } from './traits.ts';

/** A subject is also tested with these verbs, and in up to this many namespaces. */
const VERBS = ['get', 'list', 'delete'];
const NAMESPACES_MAX = 2;

/** Returns a subject's key with those of the groups that it is always in. */
function identitiesOf(subject: string): readonly string[] {
  const { kind, namespace, name } = parseKey(subject);
  const all = [subject, 'Group/system:authenticated'];
  if (kind !== 'ServiceAccount') return all;
  return [
    ...all,
    'Group/system:serviceaccounts',
    `Group/system:serviceaccounts:${namespace}`,
    `User/system:serviceaccount:${namespace}:${name}`,
  ];
}

const whoCan = (order: SendOrder, form: AccessForm) =>
  order({ ask: 'whoCan', access: accessOf(form).access });

/** Returns a request in the words of `kubectl auth can-i`. */
export function requestText({ verb, resource, name, namespace }: AccessForm): string {
  return [verb, resource, name, namespace && `-n ${namespace}`].filter(Boolean).join(' ');
}

/** Reads what allows a request: to one subject, or to all but the cluster's own components. */
export async function readGrants(
  order: SendOrder,
  form: AccessForm,
  subject: string | undefined,
): Promise<readonly Grant[]> {
  return (await whoCan(order, form)).filter((grant) =>
    subject ? identitiesOf(subject).includes(subjectKey(grant.subject)) : !isComponent(grant),
  );
}

/** Reads what a subject may do near the action that is asked about. The namespace '' is the whole cluster. */
async function readScopes(order: SendOrder, form: AccessForm, subject: string) {
  const { objects } = await order({ ask: 'inventory', kinds: ['Namespace'] });
  const own = objects
    .flatMap(({ metadata }) => metadata?.name ?? [])
    .filter((name) => !isSystem(name));
  const names = [...new Set([form.namespace, parseKey(subject).namespace, ...own])].filter(Boolean);
  const namespaces =
    accessOf(form).kind?.namespaced === false ? [] : names.slice(0, NAMESPACES_MAX);
  const verbs = [...new Set([...VERBS, form.verb])];
  const readCell = async (namespace: string, verb: string) => ({
    verb,
    grants: await readGrants(order, { ...form, namespace, verb }, subject),
  });
  return Promise.all(
    [...namespaces.sort(), ''].map(async (namespace) => ({
      namespace,
      cells: await Promise.all(verbs.map((verb) => readCell(namespace, verb))),
    })),
  );
}

/** Reads the bindings behind a subject's permissions, and then the others that name it. */
async function readChains(order: SendOrder, subject: string, grants: readonly Grant[]) {
  const all = await order({ ask: 'roleBindings' });
  const granting = grants.flatMap(({ binding }) => all.filter((one) => one.binding === binding));
  const naming = all.filter(({ subjects }) => subjects.map(subjectKey).includes(subject));
  return [...new Set([...granting, ...naming])].map(({ binding, role, rules }) => ({
    binding,
    role,
    hasRole: rules !== undefined,
  }));
}

/** Reads who may make the picture's request, or with a `subject`, what that subject may do. */
export async function readAccess({
  order,
  picture: { access, subject, choices },
}: PictureSource<AccessFields>) {
  const written = access ?? useAccessForm.getInitialState();
  const form =
    accessOf(written).kind?.namespaced === false ? { ...written, namespace: '' } : written;
  const scopes = subject ? await readScopes(order, form, subject) : [];
  const nearby = scopes.flatMap(({ cells }) => cells).flatMap(({ grants }) => grants);
  return {
    form,
    request: requestText(form),
    grants: await readGrants(order, form, subject),
    components: choices?.components ? (await whoCan(order, form)).filter(isComponent) : [],
    scopes,
    chains: subject ? await readChains(order, subject, nearby) : [],
  };
}

/** The permissions at the end of a run. */
export type AccessFacts = Awaited<ReturnType<typeof readAccess>>;
