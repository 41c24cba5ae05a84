import type { Container } from '../../api/core/pod/containerFields.ts';
import type { PodSpec } from '../../api/core/pod/fields.ts';
import { badSeccomp, isSafeProfile, procMounts, SAFE_PROFILES } from './baseline.ts';
import type { Check, Violation } from './Check.ts';
import {
  containersOf,
  contextField,
  distinct,
  fieldOf,
  hasOwnUsers,
  isWindows,
  named,
  containerNames,
  quoted,
  settersOf,
  volumeField,
} from './Check.ts';

const VOLUMES = new Set([
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
]);

const ESCALATION: Check = {
  id: 'allowPrivilegeEscalation',
  level: 'restricted',
  since: 8,
  run(spec, _, minor) {
    if (minor >= 25 && isWindows(spec)) return undefined;
    const names = containerNames(
      spec,
      (c) => c.securityContext?.allowPrivilegeEscalation !== false,
    );
    if (names.length === 0) return undefined;
    const what = 'must set securityContext.allowPrivilegeEscalation=false';
    const reason = 'allowPrivilegeEscalation != false';
    const field = fieldOf(spec, names[0], 'securityContext.allowPrivilegeEscalation', 'false');
    return { reason, detail: `${named('container', names)} ${what}`, field };
  },
};

const CAPABILITIES_RESTRICTED: Check = {
  id: 'capabilities_restricted',
  level: 'restricted',
  since: 22,
  instead: 'capabilities_baseline',
  run(spec, _, minor) {
    if (minor >= 25 && isWindows(spec)) return undefined;
    const keeping = containerNames(
      spec,
      (c) => !c.securityContext?.capabilities?.drop?.includes('ALL'),
    );
    const addedBy = (c: Container): readonly string[] =>
      (c.securityContext?.capabilities?.add ?? []).filter((x) => x !== 'NET_BIND_SERVICE');
    const adding = containerNames(spec, (c) => addedBy(c).length > 0);
    const values = quoted(distinct(containersOf(spec).flatMap(addedBy)));
    const details = [
      ...(keeping.length > 0
        ? [`${named('container', keeping)} must set securityContext.capabilities.drop=["ALL"]`]
        : []),
      ...(adding.length > 0
        ? [
            `${named('container', adding)} must not include ${values} in securityContext.capabilities.add`,
          ]
        : []),
    ];
    if (details.length === 0) return undefined;
    const field =
      keeping.length > 0
        ? fieldOf(spec, keeping[0], 'securityContext.capabilities.drop', 'ALL')
        : fieldOf(spec, adding[0], 'securityContext.capabilities.add', 'NET_BIND_SERVICE');
    return { reason: 'unrestricted capabilities', detail: details.join('; '), field };
  },
};

const PROC_MOUNT_RESTRICTED: Check = {
  id: 'procMount_restricted',
  level: 'restricted',
  since: 35,
  instead: 'procMount',
  run: procMounts,
};

const RESTRICTED_VOLUMES: Check = {
  id: 'restrictedVolumes',
  level: 'restricted',
  since: 0,
  instead: 'hostPathVolumes',
  run(spec) {
    const typeOf = (v: object): string => Object.keys(v).find((k) => k !== 'name') ?? 'unknown';
    const bad = (spec.volumes ?? []).filter((v) => !VOLUMES.has(typeOf(v)));
    if (bad.length === 0) return undefined;
    const types = distinct(bad.map(typeOf));
    const names = bad.map((v) => v.name ?? '');
    const use = names.length === 1 ? 'uses' : 'use';
    const what = `restricted volume type${types.length === 1 ? '' : 's'}`;
    const detail = `${named('volume', names)} ${use} ${what} ${quoted(types)}`;
    return {
      reason: 'restricted volume types',
      detail,
      field: volumeField(spec, names[0]!, typeOf(bad[0]!)),
    };
  },
};

const NON_ROOT: Check = {
  id: 'runAsNonRoot',
  level: 'restricted',
  since: 0,
  run(spec, _, minor) {
    if (minor >= 35 && hasOwnUsers(spec)) return undefined;
    const reason = 'runAsNonRoot != true';
    const own = spec.securityContext?.runAsNonRoot;
    const names = containerNames(spec, (c) => c.securityContext?.runAsNonRoot === false);
    const setters = settersOf(own === false, names);
    if (setters.length > 0) {
      const what = 'must not set securityContext.runAsNonRoot=false';
      const field = contextField(spec, { pod: own === false, names }, 'runAsNonRoot', 'true');
      return { reason, detail: `${setters.join(' and ')} ${what}`, field };
    }
    const silent = containerNames(spec, (c) => c.securityContext?.runAsNonRoot === undefined);
    if (own === true || silent.length === 0) return undefined;
    const what = 'must set securityContext.runAsNonRoot=true';
    const field = fieldOf(spec, silent[0], 'securityContext.runAsNonRoot', 'true');
    return { reason, detail: `pod or ${named('container', silent)} ${what}`, field };
  },
};

const RUN_AS_USER: Check = {
  id: 'runAsUser',
  level: 'restricted',
  since: 23,
  run(spec, _, minor) {
    if (minor >= 35 && hasOwnUsers(spec)) return undefined;
    const at = {
      pod: spec.securityContext?.runAsUser === 0,
      names: containerNames(spec, (c) => c.securityContext?.runAsUser === 0),
    };
    const setters = settersOf(at.pod, at.names);
    if (setters.length === 0) return undefined;
    return {
      reason: 'runAsUser=0',
      detail: `${setters.join(' and ')} must not set runAsUser=0`,
      field: contextField(spec, at, 'runAsUser'),
    };
  },
};

function silentSeccomp(spec: PodSpec): Violation | undefined {
  if (isSafeProfile(spec.securityContext?.seccompProfile?.type)) return undefined;
  const silent = containerNames(spec, (c) => c.securityContext?.seccompProfile === undefined);
  if (silent.length === 0) return undefined;
  const what = 'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"';
  const field = fieldOf(spec, silent[0], 'securityContext.seccompProfile.type', ...SAFE_PROFILES);
  return {
    reason: 'seccompProfile',
    detail: `pod or ${named('container', silent)} ${what}`,
    field,
  };
}

const SECCOMP_RESTRICTED: Check = {
  id: 'seccompProfile_restricted',
  level: 'restricted',
  since: 19,
  instead: 'seccompProfile_baseline',
  run(spec, _, minor) {
    if (minor >= 25 && isWindows(spec)) return undefined;
    return badSeccomp(spec) ?? silentSeccomp(spec);
  },
};

/**
 * The checks that the restricted level adds to the baseline, by id.
 * Models: pod-security-admission/policy
 */
export const RESTRICTED: readonly Check[] = [
  ESCALATION,
  CAPABILITIES_RESTRICTED,
  PROC_MOUNT_RESTRICTED,
  RESTRICTED_VOLUMES,
  NON_ROOT,
  RUN_AS_USER,
  SECCOMP_RESTRICTED,
];
