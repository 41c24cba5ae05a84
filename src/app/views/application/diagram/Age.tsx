import { useTranslation } from 'react-i18next';
import type { AppCall } from '../../../../protocol/application.ts';

/** Returns the moment of a Service's last call, µs. */
export function lastCallOf(service: string, calls: readonly AppCall[] = []): number {
  return Math.max(0, ...calls.map((call) => (call.service === service ? call.last : 0)));
}

export const secondsBetween = (from: number, to: number): number =>
  Math.max(0, Math.floor((to - from) / 1e6));

/** Says how long ago something happened. */
export function Age({ seconds }: { readonly seconds: number }) {
  const { t } = useTranslation('diagram');
  if (seconds < 2) return t('ago.now');
  if (seconds < 60) return t('ago.seconds', { n: seconds });
  if (seconds < 3600) return t('ago.minutes', { n: Math.floor(seconds / 60) });
  return t('ago.hours', { n: Math.floor(seconds / 3600) });
}
