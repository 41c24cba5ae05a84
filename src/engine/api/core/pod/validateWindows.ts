import type { FieldError } from '../../meta/FieldError.ts';
import { forbidden, invalid, invalidEach } from '../../meta/FieldError.ts';
import { byteLength, dns1123Subdomain } from '../../meta/names.ts';
import type { SecurityContext } from './containerFields.ts';
import type { PodSpec } from './fields.ts';
import { eachContainer } from './eachContainer.ts';

type Options = NonNullable<SecurityContext['windowsOptions']>;

const NET_BIOS = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;
const DOMAIN =
  /^[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?(\.[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?)*$/;

function userMistakes(user: string): readonly string[] {
  const out: string[] = [];
  if (user === '') out.push('cannot be empty');
  else if (user.length > 104) out.push('length must not be longer than 104 characters');
  if (/^[. ]+$/.test(user)) out.push('cannot contain only periods or spaces');
  if (/["/\\:;|=,+*?<>@[\]]/.test(user)) {
    out.push(String.raw`cannot contain the following characters: "/\:;|=,+*?<>@[]`);
  }
  return out.map((m) => `runAsUserName's User ${m}`);
}

function nameMistakes(name: string): readonly string[] {
  if (name === '') return ['runAsUserName cannot be an empty string'];
  if (/\p{Cc}/u.test(name)) return ['runAsUserName cannot contain control characters'];
  const parts = name.split('\\');
  if (parts.length > 2) return ['runAsUserName cannot contain more than one backslash'];
  const domain = parts.length === 2 ? parts[0]! : undefined;
  const out: string[] = [];
  if (domain !== undefined && domain.length >= 256) {
    out.push("runAsUserName's Domain length must be under 256 characters");
  }
  if (domain !== undefined && !NET_BIOS.test(domain) && !DOMAIN.test(domain)) {
    out.push("runAsUserName's Domain doesn't match the NetBios nor the DNS format");
  }
  return [...out, ...userMistakes(parts.at(-1)!)];
}

/** Models: pkg/apis/core/validation validateWindowsSecurityContextOptions */
export function checkWindowsOptions(o: Options | undefined, path: string, out: FieldError[]): void {
  if (!o) return;
  const { gmsaCredentialSpecName: name, gmsaCredentialSpec: spec, runAsUserName: user } = o;
  if (name !== undefined) {
    invalidEach(out, `${path}.gmsaCredentialSpecName`, name, dns1123Subdomain(name));
  }
  const at = `${path}.gmsaCredentialSpec`;
  if (spec === '') out.push(invalid(at, spec, 'gmsaCredentialSpec cannot be an empty string'));
  else if (spec !== undefined && byteLength(spec) > 64 * 1024) {
    out.push(invalid(at, spec, 'gmsaCredentialSpec size must be under 64 KiB'));
  }
  if (user !== undefined) invalidEach(out, `${path}.runAsUserName`, user, nameMistakes(user));
}

/**
 * Either all containers or none must be HostProcess containers.
 * Models: validateWindowsHostProcessPod
 */
export function checkHostProcesses(spec: PodSpec, path: string, out: FieldError[]): void {
  const whole = spec.securityContext?.windowsOptions?.hostProcess;
  let [all, some] = [0, 0];
  eachContainer(spec, path, (c, at) => {
    const own = c.securityContext?.windowsOptions?.hostProcess;
    if (whole !== undefined && own !== undefined && whole !== own) {
      const text = `pod hostProcess value must be identical if both are specified, was ${whole}`;
      out.push(invalid(`${at}.securityContext.windowsOptions.hostProcess`, own, text));
    }
    all++;
    if (own ?? whole) some++;
  });
  if (some === 0) return;
  if (some !== all) {
    const text =
      'If pod contains any hostProcess containers then all containers must be HostProcess containers';
    out.push(invalid(path, '', text));
  }
  if (spec.hostNetwork) return;
  const text = 'hostNetwork must be true if pod contains any hostProcess containers';
  out.push(invalid(`${path}.hostNetwork`, false, text));
}

/**
 * In upstream's order. Spec fields that are in the internal security context are named that way.
 */
const NOT_OF_POD = [
  'securityContext.appArmorProfile',
  'securityContext.seLinuxOptions',
  'hostUsers',
  'hostPID',
  'hostIPC',
  'securityContext.seccompProfile',
  'securityContext.fsGroup',
  'securityContext.fsGroupChangePolicy',
  'securityContext.sysctls',
  'shareProcessNamespace',
  'securityContext.runAsUser',
  'securityContext.runAsGroup',
  'securityContext.supplementalGroups',
  'securityContext.supplementalGroupsPolicy',
  'securityContext.seLinuxChangePolicy',
];
const NOT_OF_CONTAINER = [
  'appArmorProfile',
  'seLinuxOptions',
  'seccompProfile',
  'capabilities',
  'readOnlyRootFilesystem',
  'privileged',
  'allowPrivilegeEscalation',
  'procMount',
  'runAsUser',
  'runAsGroup',
] as const;
const LINUX_ONLY = 'cannot be set for a windows pod';

/** Rejects Linux-only fields in a Windows Pod. Models: validateWindows */
export function checkWindowsPod(spec: PodSpec, path: string, out: FieldError[]): void {
  for (const field of NOT_OF_POD) {
    let at: unknown = spec;
    for (const k of field.split('.')) at = (at as Record<string, unknown> | undefined)?.[k];
    const off = at === false && (field === 'hostPID' || field === 'hostIPC');
    const empty = Array.isArray(at) && at.length === 0;
    if (at !== undefined && !off && !empty) out.push(forbidden(`${path}.${field}`, LINUX_ONLY));
  }
  eachContainer(spec, path, (c, at) => {
    for (const k of NOT_OF_CONTAINER) {
      if (c.securityContext?.[k] === undefined) continue;
      out.push(forbidden(`${at}.securityContext.${k}`, LINUX_ONLY));
    }
  });
}
