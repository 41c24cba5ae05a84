import type { Kind } from '../../api/Kind.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { Environment } from '../Task.ts';
import type { AdmissionPlugin, Admitted } from './Admission.ts';
import type { Attributes } from './Attributes.ts';
import { isDisabled, isEnabled, Refusal } from './Admission.ts';
import { claimResize } from './claimResize.ts';
import { defaultIngressClass } from './defaultIngressClass.ts';
import { defaultStorageClass } from './defaultStorageClass.ts';
import { defaultTolerationSeconds } from './defaultTolerationSeconds.ts';
import { definitionLifecycle } from './definitionLifecycle.ts';
import { ingressNginx } from './ingressNginx.ts';
import { limitRanger } from './limitRanger.ts';
import { namespaceLifecycle } from './namespaceLifecycle.ts';
import { nodeRestriction } from './nodeRestriction.ts';
import { nodeTaint } from './nodeTaint.ts';
import { nodeDeclaredFeatures } from './nodeDeclaredFeatures.ts';
import {
  alwaysPullImages,
  denyExternalIPs,
  extendedResourceToleration,
  limitAntiAffinity,
  namespaceExists,
} from './optionalPlugins.ts';
import { podResizeValidator } from './podResizeValidator.ts';
import { podSecurity } from './podSecurity.ts';
import { podTopologyLabels } from './podTopologyLabels.ts';
import { priority } from './priority.ts';
import { rbacEscalation } from './rbacEscalation.ts';
import { runtimeClass } from './runtimeClass.ts';
import { serviceAccount } from './serviceAccount.ts';
import { storageObjectInUseProtection } from './storageObjectInUseProtection.ts';
import { unrunCode } from './unrunCode.ts';
import { validatingAdmissionPolicy } from './validatingAdmissionPolicy.ts';
import { certificates } from './certificates.ts';
import { mutatingAdmissionPolicy } from './mutatingAdmissionPolicy.ts';
import { webhooks } from './webhooks.ts';
import { unmodelledAddons } from './unmodelledAddons.ts';
import { unservedGateways } from './unservedGateways.ts';

/** The admission chain, in upstream's order. Models: pkg/kubeapiserver/options/plugins.go */
const CHAIN: readonly AdmissionPlugin[] = [
  definitionLifecycle,
  namespaceLifecycle,
  namespaceExists,
  limitAntiAffinity,
  limitRanger,
  serviceAccount,
  nodeRestriction,
  nodeTaint,
  alwaysPullImages,
  podSecurity,
  priority,
  defaultTolerationSeconds,
  extendedResourceToleration,
  defaultStorageClass,
  storageObjectInUseProtection,
  claimResize,
  runtimeClass,
  defaultIngressClass,
  denyExternalIPs,
  podTopologyLabels,
  nodeDeclaredFeatures,
  podResizeValidator,
  rbacEscalation,
  certificates,
  unmodelledAddons,
  unservedGateways,
  unrunCode,
  mutatingAdmissionPolicy,
  validatingAdmissionPolicy,
  ingressNginx,
  webhooks,
];

/** The plugins that handle a kind. */
interface Chain {
  readonly admitting: readonly AdmissionPlugin[];
  readonly validating: readonly AdmissionPlugin[];
  readonly warning: readonly AdmissionPlugin[];
}

const chains = new WeakMap<Kind, Chain>();

function chainOf(kind: Kind): Chain {
  let chain = chains.get(kind);
  if (!chain) {
    const own = CHAIN.filter(
      ({ kinds, customKinds }) =>
        !kinds || (kind.custom ? customKinds : kinds)?.includes(kind.kind),
    );
    chain = {
      admitting: own.filter((p) => p.admit),
      validating: own.filter((p) => p.validate),
      warning: own.filter((p) => p.warnings),
    };
    chains.set(kind, chain);
  }
  return chain;
}

function isOff({ name, isOptional }: AdmissionPlugin, env: Environment): boolean {
  return isOptional ? !isEnabled(name, env) : isDisabled(name, env);
}

function denied(
  a: Attributes,
  { name, takesNotes }: AdmissionPlugin,
  refusal: Refusal,
  env: Environment,
): ApiResponse {
  if (a.call && !takesNotes) env.witness?.(a.call, { step: 'denied', plugin: name });
  return refusal.response;
}

function mutate(plugins: readonly AdmissionPlugin[], a: Attributes, env: Environment): Admitted {
  let at = a;
  for (const plugin of plugins) {
    if (isOff(plugin, env)) continue;
    const result = plugin.admit!(at, env, readmit);
    if (result instanceof Refusal) return denied(a, plugin, result, env);
    if (result === at.object) continue;
    if (a.call && !plugin.takesNotes)
      env.witness?.(a.call, {
        step: 'mutated',
        plugin: plugin.name,
        before: at.object,
        after: result,
      });
    at = { ...at, object: result };
  }
  return { object: at.object };
}

/** A policy's patch may not be repeatable, so policies run only once. Models: admission/reinvocation.go */
function readmit(a: Attributes, env: Environment): Admitted {
  const all = chainOf(a.kind).admitting;
  return mutate(
    all.filter((plugin) => plugin !== webhooks && plugin !== mutatingAdmissionPolicy),
    a,
    env,
  );
}

/** Runs the mutating plugins; each may change or reject the object. */
export function admit(a: Attributes, env: Environment): Admitted {
  const admitted = mutate(chainOf(a.kind).admitting, a, env);
  if (a.call && !('code' in admitted)) env.witness?.(a.call, { step: 'admitted' });
  return admitted;
}

/** Runs the validating plugins; returns the first rejection. */
export function validateAdmission(a: Attributes, env: Environment): ApiResponse | undefined {
  if (a.call) env.witness?.(a.call, { step: 'validated' });
  for (const plugin of chainOf(a.kind).validating) {
    if (isOff(plugin, env)) continue;
    const refusal = plugin.validate!(a, env);
    if (refusal) return denied(a, plugin, refusal, env);
  }
  return undefined;
}

const NONE: readonly string[] = [];

/** Collects the plugins' warnings. */
export function admissionWarnings(a: Attributes, env: Environment): readonly string[] {
  let all = NONE;
  for (const plugin of chainOf(a.kind).warning) {
    if (isOff(plugin, env)) continue;
    const warnings = plugin.warnings!(a, env);
    if (warnings.length > 0) all = all.concat(warnings);
  }
  return all;
}
