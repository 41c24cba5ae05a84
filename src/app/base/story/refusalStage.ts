/** The part of the API server that ended a request; `other` when the answer does not show it. */
export type RefusalStage =
  | 'authentication'
  | 'authorization'
  | 'decoding'
  | 'admission'
  | 'validation'
  | 'storage'
  | 'etcd'
  | 'other';

/** The first match with "CODE MESSAGE" counts. */
const STAGES: readonly (readonly [RegExp, RefusalStage])[] = [
  [/^401/, 'authentication'],
  [/ValidatingAdmissionPolicy|webhook "/, 'admission'],
  [/^403.*(User ".*" cannot |attempting to grant)/, 'authorization'],
  [/^403/, 'admission'],
  [/^41[35]|strict decoding|cannot be handled as|cannot unmarshal/, 'decoding'],
  [/^422/, 'validation'],
  [/^409|^404.*" not found/, 'storage'],
  [/^5.*etcd/, 'etcd'],
];

/** Returns the stage of a refusal from the request's method and the answer's code and message. */
export function refusalStage(method: string, code: number, message: string): RefusalStage {
  if (method === 'POST' && code === 404 && message.startsWith('namespaces ')) return 'admission';
  return STAGES.find(([form]) => form.test(`${code} ${message}`))?.[1] ?? 'other';
}
