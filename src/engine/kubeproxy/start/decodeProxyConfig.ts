import { durationError } from '../../go/flags.ts';
import { goQuote } from '../../go/goQuote.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { parseGoYaml } from '../../go/yaml/parseGoYaml.ts';
import { settingsOf } from '../../startup/SettingTable.ts';
import { PROXY_KEYS } from './proxyTable.ts';

/** The keys that a configuration file sets, with their values in the notation of flags. */
export interface ProxyValues {
  readonly values: ReadonlyMap<string, string>;
  /** The keys that kube-proxy does not have. */
  readonly unknown: readonly string[];
  lineOf(key: string): number | undefined;
}

/** Why a file cannot be decoded. */
interface DecodeError {
  readonly error: string;
  readonly key?: string;
  readonly line?: number | undefined;
}

const KIND = { kind: 'KubeProxyConfiguration', apiVersion: 'kubeproxy.config.k8s.io/v1alpha1' };

/** Go's names of the nested structs. */
const STRUCTS: ReadonlyMap<string, string> = new Map([
  ['clientConnection', 'ClientConnectionConfiguration'],
  ['conntrack', 'KubeProxyConntrackConfiguration'],
  ['detectLocal', 'DetectLocalConfiguration'],
  ['iptables', 'KubeProxyIPTablesConfiguration'],
  ['ipvs', 'KubeProxyIPVSConfiguration'],
  ['logging', 'LoggingConfiguration'],
  ['nftables', 'KubeProxyNFTablesConfiguration'],
]);

const TYPES = {
  string: ['string', 'string'],
  duration: ['string', 'string'],
  bool: ['bool', 'bool'],
  int: ['number', 'int32'],
  float: ['number', 'float32'],
  list: ['array', '[]string'],
} as const;

/** Keys whose values are not checked. */
const FREE = /^(?:featureGates|winkernel|logging\.(?:flushFrequency|options|vmodule))$/;

/** Values that kube-proxy replaces with its defaults. */
const UNSET = /^\S+ (?:|0s|\{\})$|^(?:clientConnection|logging)\S+ 0$/;

function mismatch(key: string, value: unknown, go: string): string {
  const json = Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');
  const struct = (key.includes('.') && STRUCTS.get(key.split('.')[0]!)) || KIND.kind;
  return `json: cannot unmarshal ${json} into Go struct field ${struct}.${key} of type ${go}`;
}

function typeError(key: string, type: keyof typeof TYPES, value: unknown): string | undefined {
  if (FREE.test(key)) return undefined;
  const [json, go] = TYPES[type];
  const error = mismatch(key, value, key === 'mode' ? 'v1alpha1.ProxyMode' : go);
  if (!error.includes(`unmarshal ${json} `)) return error;
  return type === 'duration' ? durationError(value as string) : undefined;
}

function kindError(root: Readonly<Record<string, unknown>>, text: string): DecodeError | undefined {
  const key = (['kind', 'apiVersion'] as const).find((k) => root[k] !== KIND[k]);
  if (key === undefined) return undefined;
  const name = key === 'kind' ? 'Kind' : key;
  if (!root[key]) return { key, error: `Object '${name}' is missing in '${text.slice(0, 4000)}'` };
  const [kind, version] = [root['kind'], root['apiVersion']].map((v) => goQuote(String(v)));
  const scheme = 'in scheme "pkg/runtime/scheme.go:111"';
  return { key, error: `no kind ${kind} is registered for version ${version} ${scheme}` };
}

function decode(text: string): ProxyValues | DecodeError {
  const file = parseGoYaml(text);
  if ('error' in file) return file;
  const lineOf = (key: string) => file.lineOf(key.split('.'));
  const root = isMap(file.value) ? file.value : {};
  const wrongKind = kindError(root, text);
  if (wrongKind) return { ...wrongKind, line: lineOf(wrongKind.key!) };
  const values = new Map<string, string>();
  const unknown: string[] = [];
  const open = Object.entries(root);
  for (const [key, value] of open) {
    const { type } = settingsOf(PROXY_KEYS).get(key) ?? {};
    const struct = STRUCTS.get(key);
    if (!type && !struct) unknown.push(key);
    else if (value === null) continue;
    else if (type) {
      const error = typeError(key, type, value);
      if (error) return { error, key, line: lineOf(key) };
      const own = isMap(value) ? JSON.stringify(value) : [value].flat().map(String).join();
      if (!UNSET.test(`${key} ${own}`)) values.set(key, own);
    } else if (isMap(value))
      open.push(...Object.entries(value).map(([k, v]): [string, unknown] => [`${key}.${k}`, v]));
    else return { error: mismatch(key, value, `v1alpha1.${struct}`), key, line: lineOf(key) };
  }
  return { values, unknown, lineOf };
}

/** All nodes read the same file. */
let last: readonly [string, ProxyValues | DecodeError] | undefined;

/** Decodes a KubeProxyConfiguration. Models: cmd/kube-proxy/app/options.go loadConfig */
export function decodeProxyConfig(text: string): ProxyValues | DecodeError {
  if (last?.[0] !== text) last = [text, decode(text)];
  return last[1];
}
