import { milliValue, quantityValue } from '../../api/quantity.ts';
import { byteLength } from '../../go/bytes.ts';
import { ARGUMENT_MAX, argvOf } from '../argvOf.ts';
import type { NewContainer } from '../Cri.ts';
import type { StartRefusal } from '../../sim/FailureReason.ts';

/** containerd's words before those of runc. */
export const CREATE_FAILED =
  'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: ';

const NOT_STARTED = 'unable to start container process: ';

/** runc's words before an error of the process that sets a container up. */
export const INIT_FAILED = `${NOT_STARTED}error during container init: `;

/** The memory of that process. An estimate: the real amount depends on runc and the kernel. */
const INIT_BYTES = 4 * 1024 * 1024;

/** The kernel's highest quota in `cpu.max`, µs. */
const QUOTA_MAX = 2 ** 44 - 1;

/** Linux's limit for arguments and variables together, with a stack of 8 MiB. */
const ARGUMENTS_MAX = 2 * 1024 * 1024;

/** Returns runc's message when it cannot work under a memory limit. 0 is no limit. */
export function memoryError(limit: string | undefined): string | undefined {
  const bytes = quantityValue(limit);
  if (bytes <= 0 || bytes >= INIT_BYTES) return undefined;
  return `${NOT_STARTED}container init was OOM-killed (memory limit too low?)`;
}

/** Returns runc's message when the kernel refuses a CPU limit, such as `200Mi`. */
export function quotaError(id: string, spec: NewContainer): string | undefined {
  const quota = milliValue(spec.resources?.limits?.['cpu'] ?? spec.podLimits?.['cpu']) * 100;
  if (quota <= QUOTA_MAX) return undefined;
  const pod = `kubepods-burstable-pod${spec.podUid.replaceAll('-', '_')}.slice`;
  const file = `/sys/fs/cgroup/kubepods.slice/kubepods-burstable.slice/${pod}/cri-containerd-${id}.scope/cpu.max`;
  return `${INIT_FAILED}error setting cgroup config for procHooks process: failed to write "${quota} 100000": write ${file}: invalid argument`;
}

/** Returns runc's message when a variable has a zero byte. */
export function variableError({ env }: NewContainer): StartRefusal | undefined {
  const name = Object.keys(env).find((key) => env[key]!.includes('\0'));
  if (name === undefined) return undefined;
  const error = `${INIT_FAILED}invalid environment variable "${name}": contains nul byte (\\x00)`;
  return { error, failure: { is: 'nullByte', variable: name } };
}

/** Returns the error of execve for a container's arguments and variables. */
export function argumentError(spec: NewContainer): StartRefusal | undefined {
  const argv = argvOf(spec);
  if (argv.some((word) => word.includes('\0')))
    return { error: 'invalid argument', failure: { is: 'argumentsInvalid' } };
  const { env } = spec;
  const names = Object.keys(env);
  const lengths = [
    ...argv.map((w) => w.length),
    ...names.map((n) => n.length + 1 + env[n]!.length),
  ];
  // A UTF-16 unit has at most 3 bytes.
  if (fitsExecve(lengths.map((length) => 3 * length))) return undefined;
  const texts = [...argv, ...names.map((name) => `${name}=${env[name]}`)];
  if (fitsExecve(texts.map((text) => byteLength(text)))) return undefined;
  const variable = names.find((name) => byteLength(`${name}=${env[name]}`) >= ARGUMENT_MAX);
  return { error: 'argument list too long', failure: { is: 'argumentsInvalid', variable } };
}

/** Whether texts of so many bytes fit, each with its closing zero. */
function fitsExecve(sizes: readonly number[]): boolean {
  const total = sizes.reduce((sum, size) => sum + size + 1, 0);
  return total <= ARGUMENTS_MAX && sizes.every((size) => size < ARGUMENT_MAX);
}
