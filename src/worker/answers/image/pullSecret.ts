import type { PodSpec } from '../../../engine/api/core/pod/fields.ts';
import { dockerConfigOf } from '../../../engine/kubelet/references.ts';
import { parseImageName } from '../../../engine/runtime/images/imageName.ts';
import { hasCredentialsFor, hostsOf } from '../../../engine/runtime/images/registry.ts';
import { shellWord } from '../../../engine/shell/text/quoting.ts';
import type { ImageOrigin, PullSecret } from '../../../protocol/imageOrigin.ts';
import type { Stored } from '../../read/ObjectSource.ts';

/** The Secrets that a Pod could have meant. */
export interface SecretLookup {
  readonly namespace: string;
  /** Those of the Pod's namespace. */
  readonly own: readonly Stored[];
  /** Returns those with a name in all namespaces. */
  named(name: string): readonly Stored[];
}

const nameOf = (secret: Stored): string => secret.metadata?.name ?? '';

function usableNames(image: string, { own }: SecretLookup): readonly string[] {
  const opens = (secret: Stored): boolean =>
    [dockerConfigOf(secret)].flat().some((config) => hasCredentialsFor(image, config));
  return own.filter(opens).map(nameOf);
}

/** Says whether a Pod has credentials for an image, and why not. */
export function pullSecretOf(image: string, spec: PodSpec, secrets: SecretLookup): PullSecret {
  const listed = (spec.imagePullSecrets ?? []).flatMap(({ name }) => name || []);
  const usables = usableNames(image, secrets);
  const valid = listed.find((name) => usables.includes(name));
  if (valid) return { state: 'valid', name: valid };
  const [usable] = usables;
  const find = (name: string) => secrets.own.find((secret) => nameOf(secret) === name);
  // A Secret for another registry may serve another container, whereas an absent one is an error.
  const name = listed.find((other) => !find(other)) ?? listed[0];
  if (name === undefined) return { state: 'none', ...(usable && { usable }) };
  const secret = find(name);
  if (secret) {
    const config = dockerConfigOf(secret);
    if (typeof config !== 'string') return { state: 'wrongType', name };
    return { state: 'otherRegistry', name, hosts: hostsOf(config) };
  }
  const namespace = secrets.named(name)[0]?.metadata?.namespace;
  if (namespace) return { state: 'otherNamespace', name, namespace };
  return usable ? { state: 'misnamed', name, usable } : { state: 'missing', name };
}

/** Returns a Secret with which an image can be pulled, and how to create it if there is none. */
export function workingSecretOf(
  image: string,
  secret: PullSecret,
  secrets: SecretLookup,
): NonNullable<ImageOrigin['workingSecret']> {
  const usable = secret.state === 'valid' ? secret.name : usableNames(image, secrets)[0];
  if (usable) return { name: usable };
  const isAbsent = secret.state === 'missing' || secret.state === 'otherNamespace';
  const taken = new Set(secrets.own.map(nameOf));
  let name = isAbsent && /^[a-z\d][a-z\d.-]*$/.test(secret.name) ? secret.name : 'regcred';
  for (let n = 2; taken.has(name); n++) name = `regcred-${n}`;
  const server = shellWord(parseImageName(image).registry);
  return {
    name,
    create: `kubectl create secret docker-registry ${name} -n ${secrets.namespace} --docker-server=${server} --docker-username=me --docker-password=example`,
  };
}
