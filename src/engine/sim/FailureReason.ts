/** A reason that one field of the Pod explains without further facts. */
type Plain = object;

/** A path in the container. It leads to a mount, or to a key of a ConfigMap or Secret. */
interface AtPath {
  readonly path: string;
}

/** An environment variable. It leads to its entry, or to a key of a ConfigMap or Secret. */
interface InVariable {
  readonly variable: string;
}

/** The `DeniedAccess` of a response, whose folder this one cannot import. */
interface Denied {
  readonly user: { readonly username: string; readonly groups: readonly string[] };
  readonly access: Readonly<
    Record<'verb' | 'group' | 'resource' | 'subresource' | 'namespace' | 'name' | 'path', string>
  >;
}

/** What a server rejects in a login. */
export type LoginPart = 'user' | 'password' | 'database';

/** Why the kubelet, containerd, runc or the kernel does not start a program. */
export interface StartReasons {
  runtimeClassMissing: Plain;
  runtimeHandlerMissing: Plain;
  hostnameTooLong: Plain;
  sysctlInvalid: Plain;
  memoryTooLow: Plain;
  cpuTooHigh: Plain;
  /** A ConfigMap, a Secret or a key. Without a variable, `envFrom` names it. */
  configMissing: Partial<InVariable>;
  envFileInvalid: InVariable;
  runsAsRoot: Plain;
  userUnknown: Plain;
  seccompMissing: Plain;
  appArmorMissing: Plain;
  subPathInvalid: Partial<AtPath>;
  mountFailed: AtPath & { readonly met: 'file' | 'directory' | 'readOnly' | 'reserved' };
  workingDirRelative: Plain;
  workingDirFailed: Plain;
  nullByte: Partial<InVariable>;
  argumentsInvalid: Partial<InVariable>;
  noCommand: Plain;
  programMissing: { readonly program: string };
  notExecutable: { readonly program: string };
  /** The image has the file, and a volume covers it. */
  hiddenByMount: AtPath;
  noShebang: AtPath & { readonly hasByteOrderMark: boolean };
  interpreterMissing: AtPath & { readonly interpreter: string };
}

/** Why a program ends by itself. */
export interface ExitReasons {
  /** Its own code has chosen to fail, as with `exit 1`. */
  exited: Plain;
  /** It has succeeded, although it is expected to keep running. */
  finished: Plain;
  daemonized: Plain;
  described: Plain;
  descriptionInvalid: Plain;
  notModelled: Plain;
  /** It needs one of these. */
  variableMissing: { readonly variables: readonly string[] };
  /** `NAME_FILE` is set too. */
  variableDoubled: InVariable;
  /** It does not start while this is set. A Service may have set it. `instead` is the variable that takes its value. */
  variableRefused: InVariable & { readonly instead?: string };
  variablesConflict: InVariable & { readonly other: string };
  hashInvalid: InVariable;
  userReserved: InVariable;
  argumentInvalid: { readonly argument?: string };
  addressInvalid: { readonly address: string };
  addressUnexpanded: { readonly address: string };
  addressForeign: { readonly address: string };
  portInUse: { readonly port: number };
  /** `error` is the C library's text. */
  fileFailed: AtPath & { readonly error: string };
  /** `at` is a path, or `PATH:LINE`. */
  configInvalid: { readonly at: string; readonly detail: string };
  upstreamUnknown: { readonly host: string };
  /** `path` is '' for a script in the command line. */
  scriptInvalid: AtPath & { readonly hasCarriageReturns: boolean };
  packageScriptMissing: { readonly name: string };
  dataNotOwned: AtPath;
  dataNotEmpty: AtPath;
  dataUnreadable: AtPath;
  dataOfOtherVersion: AtPath;
  /** `holder` is the `namespace/name` of a Pod. */
  dataLocked: AtPath & { readonly holder: string };
  oldDataPath: Plain;
  entryPointSkipped: Plain;
  cannotSwitchUser: Plain;
  cannotChown: Plain;
  serverNotRunning: Plain;
  apiRequestFailed: { readonly denied?: Denied | undefined };
  loginRejected: Partial<InVariable> & { readonly part: LoginPart };
}

/** Why the kubelet or the kernel ends a program. */
export interface KillReasons {
  probeFailed: { readonly probe: 'liveness' | 'startup' };
  hookFailed: Plain;
  outOfMemory: { readonly of: 'container' | 'pod' | 'node' };
}

type AllReasons = StartReasons & ExitReasons & KillReasons;

/**
 * Why a container does not start or has ended, stated where that is decided. Its texts may come
 * from a Secret, so only the diagnosis puts them into words.
 */
export type FailureReason = {
  [Is in keyof AllReasons]: AllReasons[Is] & { readonly is: Is };
}[keyof AllReasons];

/** The message of the real component, with the reason behind it. */
export interface StartRefusal {
  readonly error: string;
  readonly failure: FailureReason;
}
