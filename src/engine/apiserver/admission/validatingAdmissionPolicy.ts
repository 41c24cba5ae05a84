import { failure } from '../status.ts';
import type { Environment } from '../Task.ts';
import type { AdmissionPlugin } from './Admission.ts';
import type { Attributes } from './Attributes.ts';
import { Refusal } from './Admission.ts';
import type { Denial } from './policyDenials.ts';
import { policyDenials } from './policyDenials.ts';

const BINDINGS = 'validatingadmissionpolicybindings';
const CODES: Readonly<Record<string, number>> = {
  Unauthorized: 401,
  Forbidden: 403,
  RequestEntityTooLarge: 413,
  Invalid: 422,
};

function denials(a: Attributes, env: Environment, action: string): readonly Denial[] {
  if (env.list(BINDINGS, '').length === 0) return [];
  return policyDenials(a, env, action);
}

function named(d: Denial): string {
  const binding = d.binding.metadata?.name ?? '';
  return `ValidatingAdmissionPolicy '${d.policy}' with binding '${binding}'`;
}

/** Models: apiserver pkg/admission/plugin/policy/validating, without parameters and audit */
export const validatingAdmissionPolicy: AdmissionPlugin = {
  name: 'ValidatingAdmissionPolicy',
  validate(a, env) {
    const first = denials(a, env, 'Deny').at(0);
    if (!first) return undefined;
    const { group, resource: kind } = a.kind;
    const name = a.name || 'Unknown';
    const message = `${named(first)} denied request: ${first.text}`;
    const qualified = group === '' ? kind : `${kind}.${group}`;
    const text = `${qualified} ${JSON.stringify(name)} is forbidden: ${message}`;
    const details = { name, ...(group === '' ? {} : { group }), kind, causes: [{ message }] };
    return new Refusal(failure(CODES[first.reason] ?? 422, first.reason, text, details));
  },
  warnings: (a, env) =>
    denials(a, env, 'Warn').map((d) => `Validation failed for ${named(d)}: ${d.text}`),
};
