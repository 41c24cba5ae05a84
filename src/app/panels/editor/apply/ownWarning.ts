import type { Translate } from '../../../base/kit/translate.ts';

const UNRUN_CODE = /the code of container "(.+?)" \((.+?)\) does not run/;

/** Returns one of Kubarium's own warnings in the page's language; undefined for any other message. */
export function ownWarning(message: string, t: Translate<'editor'>): string | undefined {
  const [, container, program] = UNRUN_CODE.exec(message) ?? [];
  if (container) return t('unrunCode', { container, program });
  return message.includes('metrics-server stays unready') ? t('kubeletCertificate') : undefined;
}
