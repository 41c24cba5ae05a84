import { durationError } from '../../go/flags.ts';
import { goQuote } from '../../go/goQuote.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { parseGoYaml } from '../../go/yaml/parseGoYaml.ts';
import { KUBEADM_KUBELET_CONFIG } from '../../api/kubeletDefaults.ts';
import type { KubeletSetting } from './kubeletTable.ts';
import { KUBELET_SETTINGS } from './kubeletTable.ts';

/** A value of the file in the notation of its flag, with its line. */
export interface FileValue {
  readonly text: string;
  readonly line: number | undefined;
}

/** The values that a configuration file sets, by key, and the keys that the kubelet does not have. */
export interface ConfigFile {
  readonly values: ReadonlyMap<string, FileValue>;
  readonly unknown: readonly string[];
}

/** Why a file cannot be decoded. */
interface DecodeError {
  readonly error: string;
  readonly key?: string;
  readonly line?: number | undefined;
}

const GO_TYPES: Readonly<Record<string, readonly [json: string, go: string]>> = {
  '': ['string', 'string'],
  d: ['string', 'string'],
  b: ['bool', 'bool'],
  i: ['number', 'int32'],
  l: ['array', '[]string'],
  m: ['object', 'map[string]string'],
};

/** The values that the kubelet replaces with its defaults. */
const UNSET = /^(?:|0s|(?:maxPods|port) 0)$/;

function jsonType(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

function typeError({ key, type }: Pick<KubeletSetting, 'key' | 'type'>, value: unknown) {
  const mismatch = (got: string, go: string): string =>
    `json: cannot unmarshal ${got} into Go struct field KubeletConfiguration.${key} of type ${go}`;
  const isTaints = key === 'registerWithTaints';
  const [json, go] = isTaints ? ['array', '[]v1.Taint'] : (GO_TYPES[type] ?? []);
  if (json === undefined) return undefined;
  if (jsonType(value) !== json) return mismatch(jsonType(value), go!);
  if (type === 'i' && !Number.isInteger(value)) return mismatch(`number ${String(value)}`, go!);
  if (type === 'd') return durationError(value as string);
  const items: readonly unknown[] = typeof value === 'object' ? Object.values(value!) : [];
  const wanted = isTaints ? 'object' : key === 'featureGates' ? 'bool' : 'string';
  const wrong = items.find((item) => jsonType(item) !== wanted && item !== null);
  return wrong === undefined
    ? undefined
    : mismatch(jsonType(wrong), isTaints ? 'v1.Taint' : wanted);
}

function taintText(taint: unknown): string {
  const { key = '', value = '', effect = '' } = (taint ?? {}) as Record<string, string>;
  return `${key}${value && `=${value}`}:${effect}`;
}

/** Returns the character between the names and values of a map. */
export function separatorOf(key: string): string {
  return /^eviction(?:Hard|Soft)$/.test(key) ? '<' : '=';
}

function textOf({ key, type }: KubeletSetting, value: unknown): string {
  if (key === 'registerWithTaints') return (value as readonly unknown[]).map(taintText).join();
  if (type === 'm')
    return Object.entries(value as object)
      .map((pair) => pair.join(separatorOf(key)))
      .join();
  return type === 'o' && typeof value === 'object' ? JSON.stringify(value) : String(value);
}

function kindError(root: Readonly<Record<string, unknown>>, text: string): DecodeError | undefined {
  const key = ['kind', 'apiVersion'].find((k) => root[k] !== KUBEADM_KUBELET_CONFIG[k]);
  if (key === undefined) return undefined;
  const name = key === 'kind' ? 'Kind' : key;
  if (!root[key]) return { key, error: `Object '${name}' is missing in '${text.slice(0, 200)}'` };
  const [kind, version] = [root['kind'], root['apiVersion']].map((v) => goQuote(String(v)));
  const scheme = 'in scheme "pkg/runtime/scheme.go:111"';
  return { key, error: `no kind ${kind} is registered for version ${version} ${scheme}` };
}

/** Decodes a KubeletConfiguration. Models: pkg/kubelet/kubeletconfig/util/codec */
export function decodeConfig(text: string): ConfigFile | DecodeError {
  const file = parseGoYaml(text);
  if ('error' in file) return file;
  const root = isMap(file.value) ? file.value : {};
  const wrongKind = kindError(root, text);
  if (wrongKind) return { ...wrongKind, line: file.lineOf([wrongKind.key!]) };
  const values = new Map<string, FileValue>();
  const unknown: string[] = [];
  const open = Object.entries(root);
  for (const [key, value] of open) {
    if (value === null) continue;
    const line = file.lineOf(key.split('.'));
    const setting = KUBELET_SETTINGS.find((s) => s.key === key);
    const isStruct = KUBELET_SETTINGS.some((s) => s.key.startsWith(`${key}.`));
    const error = setting && typeError(setting, value);
    if (error) return { error, key, line };
    if (setting) {
      const own = textOf(setting, value);
      const isUnset = setting.type !== 'm' && (UNSET.test(own) || UNSET.test(`${key} ${own}`));
      if (!isUnset) values.set(key, { text: own, line });
    } else if (!isStruct) unknown.push(key);
    else if (!isMap(value)) return { error: typeError({ key, type: 'm' }, value)!, key, line };
    else open.push(...Object.entries(value).map(([k, v]): [string, unknown] => [`${key}.${k}`, v]));
  }
  return { values, unknown };
}
