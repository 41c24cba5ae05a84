import type { TextKeys, Translate } from '../../../base/kit/translate.ts';

const SHORT: Readonly<Record<string, TextKeys['sketch']>> = {
  'kube-scheduler': 'client.scheduler',
  'kube-controller-manager': 'client.controller',
};

/** Returns the short name of a program that talks to the API server. */
export function clientName(binary: string, t: Translate): string {
  return Object.hasOwn(SHORT, binary) ? t(SHORT[binary]!, { ns: 'sketch' }) : binary;
}
