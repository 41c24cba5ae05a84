import { isCompose } from './isCompose.ts';

/** A file with its path, whose parts are separated by `/`. */
export interface NamedText {
  readonly name: string;
  readonly text: string;
}

const CONFIGURATION_GROUP =
  /^apiVersion: *["']?(?:[a-z]+\.config\.k8s\.io|(?:kubeadm|audit)\.k8s\.io|kind\.x-k8s\.io)\//m;

/** Its kind alone could be a half-typed `ConfigMap`. */
const KUBECONFIG = [
  /^kind: *["']?Config["']?\s*$/m,
  /^(?:clusters|contexts|users|current-context):/m,
];

/** Returns whether a text configures a program, so that no API server takes it. */
export function isConfiguration(text: string): boolean {
  return CONFIGURATION_GROUP.test(text) || KUBECONFIG.every((part) => part.test(text));
}

const YAML_NAME = /\.(?:ya?ml|json)$/i;
const TOOL_NAME = /(?:^|\/)(?:Chart|kustomization|(?:[^/]*[-_.])?values(?:[-_.][^/]*)?)\.\w+$/;

/** This runs after every keystroke. */
const READ_MAX = 20_000;

/** Returns whether a name is that of a YAML or JSON file. */
export function isYamlName(name: string): boolean {
  return YAML_NAME.test(name);
}

/** Returns whether a file of this name is for Kubernetes' API, and not for Helm, kustomize or another tool. */
export function isManifestName(name: string): boolean {
  return isYamlName(name) && !TOOL_NAME.test(name);
}

/** Returns whether a file of this name is for `kubectl apply -k`. */
export function isKustomization(name: string): boolean {
  return /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/.test(name);
}

/** Returns the folder of a file with its last slash, or '' at the top. */
export function folderPrefix(name: string): string {
  return name.slice(0, name.lastIndexOf('/') + 1);
}

/** Returns the argument of `kubectl apply -k` for the kustomization with this name. */
export function kustomizeArgument(name: string): string {
  return folderPrefix(name).slice(0, -1) || '.';
}

/** Returns whether a file gets Convert. Helm's values can have a key `services` too. */
export function isComposeFile({ name, text }: NamedText): boolean {
  return isManifestName(name) && isCompose(text);
}

/** Returns whether a file gets Apply, even while it is still empty. Its text decides if it names a kind, and otherwise its name. */
export function isManifest({ name, text }: NamedText): boolean {
  const head = text.slice(0, READ_MAX);
  const isTemplate = /(?:^|\/)templates\//.test(name) && head.includes('{{');
  if (isTemplate || /\.(?:sh|md|bak)$/.test(name) || isConfiguration(head)) return false;
  if (isKustomization(name) || isComposeFile({ name, text })) return false;
  return isManifestName(name) || (/^apiVersion:/m.test(head) && /^kind:/m.test(head));
}
