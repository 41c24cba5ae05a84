import { findKind } from '../../../clients/kubectl/resources/resourceTypes.ts';
import type { Answers } from '../../../protocol/questions.ts';
import type { AccessForm } from '../../base/stores/accessForm.ts';

/** One way in which RBAC allows an action. */
export type Grant = Answers['whoCan'][number];

/** Reads `deployments`, `pods/log` or `widgets.example.com`, as `kubectl auth can-i` does. */
function resourceOf(text: string) {
  const [type = '', subresource = ''] = text.trim().split('/');
  const [word = '', ...group] = type.split('.');
  const kind = findKind(type);
  return {
    kind,
    subresource,
    resource: kind?.resource ?? word,
    group: kind?.group ?? group.join('.'),
  };
}

/** Returns whether a grant is one of the cluster's own components. */
export function isComponent({ binding, subject }: Grant): boolean {
  return (
    subject.namespace === 'kube-system' ||
    (binding.includes('/system:') &&
      subject.kind === 'User' &&
      !!subject.name?.startsWith('system:'))
  );
}

/** Returns the key of a grant's subject: `User/jane`, `ServiceAccount/default/app`. */
export function subjectKey({ kind, namespace, name }: Grant['subject']): string {
  return [kind, namespace, name].filter(Boolean).join('/');
}

/** Returns a form's action as the authorizer sees it, its kind, and the words that a rule must have. */
export function accessOf(form: AccessForm) {
  const { kind, ...target } = resourceOf(form.resource);
  // The API server authorizes a request for one Namespace within that namespace.
  const scope = target.resource === 'namespaces' ? form.name : '';
  const namespace = kind?.namespaced === false ? scope : form.namespace;
  const asked = [
    form.verb,
    form.name,
    [target.resource, target.subresource].filter(Boolean).join('/'),
  ];
  return { kind, asked, access: { ...form, ...target, namespace, path: '' } };
}
