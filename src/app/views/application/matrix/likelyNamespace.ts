import type { AppNamespace } from '../../../../protocol/application.ts';

/** Returns the Namespace whose matrix is shown if none is chosen. */
export function likelyNamespace(own: readonly AppNamespace[]): string | undefined {
  const hasPolicies = ({ workloads }: AppNamespace) => workloads.some((w) => w.ingress ?? w.egress);
  return (own.find(hasPolicies) ?? own.find(({ totals }) => totals.pods > 0) ?? own[0])?.name;
}
