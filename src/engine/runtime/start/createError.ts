import { JsonSyntaxError, parseGoJson } from '../../go/json/parseGoJson.ts';
import { absolutePath } from '../../shell/paths.ts';
import { argvOf } from '../argvOf.ts';
import type { NewContainer } from '../Cri.ts';
import type { Disk } from '../files/Disk.ts';
import { AREA } from '../files/Disk.ts';
import { UNKNOWN_ID } from '../images/builtImage.ts';
import { profileOf } from '../appArmor.ts';
import type { StartRefusal } from '../../sim/FailureReason.ts';

/** The kubelet's folder of seccomp profiles. */
const SECCOMP_FOLDER = '/var/lib/kubelet/seccomp';

function seccompError({ security }: NewContainer, disk: Disk): string | undefined {
  const { localhostProfile } = security?.seccompProfile ?? {};
  if (localhostProfile === undefined || security?.privileged) return undefined;
  const path = absolutePath(SECCOMP_FOLDER, localhostProfile);
  const file = disk.get(AREA.host + path);
  if (file?.kind !== 'file') {
    const why = file ? `read ${path}: is a directory` : `open ${path}: no such file or directory`;
    return `cannot load seccomp profile "${path}": ${why}`;
  }
  try {
    parseGoJson(file.text);
    return undefined;
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    return `decoding seccomp profile failed "${path}": ${error.message}`;
  }
}

function accountError(id: string, { user }: NewContainer): string | undefined {
  if (user?.uid !== UNKNOWN_ID && user?.gid !== UNKNOWN_ID) return undefined;
  const folder = `/var/lib/containerd/tmpmounts/containerd-mount${Number.parseInt(id.slice(0, 8), 16)}`;
  return `mount callback failed on ${folder}: no ${user.uid === UNKNOWN_ID ? 'users' : 'groups'} found`;
}

/** Returns why containerd cannot create a container. Models: containerd CreateContainer */
export function createError(id: string, spec: NewContainer, disk: Disk): StartRefusal | undefined {
  if (argvOf(spec).length === 0) {
    const error = `failed to generate container "${id}" spec: failed to generate spec: no command specified`;
    return { error, failure: { is: 'noCommand' } };
  }
  if (!profileOf(spec, disk)) {
    const profile = spec.security?.appArmorProfile?.localhostProfile;
    const error = `failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found ${profile}`;
    return { error, failure: { is: 'appArmorMissing' } };
  }
  const ofAccount = accountError(id, spec);
  const error = ofAccount ?? seccompError(spec, disk);
  if (!error) return undefined;
  return {
    error: `failed to create containerd container: ${error}`,
    failure: { is: ofAccount ? 'userUnknown' : 'seccompMissing' },
  };
}
