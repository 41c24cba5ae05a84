import type { Worded } from '../../protocol/problems.ts';
import { API_ERRORS } from './apiErrors.ts';
import { CLUSTER_ERRORS } from './clusterErrors.ts';
import { DOCKER_ERRORS } from './dockerErrors.ts';
import { HELM_ERRORS } from './helmErrors.ts';
import type { ErrorSource, ErrorTable, KnownError } from './KnownError.ts';
import { KUBECTL_ERRORS } from './kubectlErrors.ts';
import { SHELL_ERRORS } from './shellErrors.ts';
import { YAML_ERRORS } from './yamlErrors.ts';

/** A source precedes those whose errors it quotes: Helm repeats the YAML parser's, and Docker the shell's. */
const TABLES: readonly (readonly [ErrorSource, ErrorTable])[] = [
  ['cluster', CLUSTER_ERRORS],
  ['helm', HELM_ERRORS],
  ['docker', DOCKER_ERRORS],
  ['kubectl', KUBECTL_ERRORS],
  ['yaml', YAML_ERRORS],
  ['api', API_ERRORS],
  ['shell', SHELL_ERRORS],
];

/** Every error that has help, in the order in which they are tried. */
export const KNOWN_ERRORS: readonly KnownError[] = TABLES.flatMap(([source, table]) =>
  Object.entries(table).map(([id, entry]) => ({ ...entry, id, source })),
).sort((a, b) => Number(a.isGeneral ?? false) - Number(b.isGeneral ?? false));

/** The help for a refusal that the catalog does not know. */
export const OTHER_ERROR: Worded = {
  en: 'Fix the error described in the message, and try again.',
  ko: '메시지에 나온 원인을 해결한 뒤 다시 시도하세요.',
};

/** Characters examined at each end of a message; it can quote a whole manifest. */
const END = 2000;

const FROM_KUBERNETES =
  /rror from server|^error: (?:failed to create|timed out|deployment ")|" (?:is invalid|not found|already exists)/m;

const endsOf = (text: string): string =>
  text.length > 2 * END ? text.slice(0, END) + text.slice(-END) : text;

/** Returns the entry for a refusal, an Event or a status message of Kubernetes. */
export function explainMessage(message: string): KnownError | undefined {
  const text = endsOf(message);
  return KNOWN_ERRORS.find(({ pattern }) => pattern.test(text));
}

/** Returns the entry for a text of any origin, in which "not found" need not be about an object. */
export function recognizeError(text: string): KnownError | undefined {
  const known = explainMessage(text);
  return known?.isGeneral && !FROM_KUBERNETES.test(endsOf(text)) ? undefined : known;
}
