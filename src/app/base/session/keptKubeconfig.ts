import type { KubeConfig } from '../../../clients/kubectl/cli/Command.ts';
import { ownKubeconfig } from '../../../clients/terminal/OwnKubeconfig.ts';
import { keepInVisit } from '../stores/terminalFiles.ts';
import { kubeconfig } from './clusters.ts';

/** Returns the configuration for the user's shells, whose `~/.kube/config` is stored with the visit. */
export function keptKubeconfig(): KubeConfig {
  const file = ownKubeconfig(kubeconfig);
  if (!file.onChange) keepInVisit('kubeconfig', file);
  return kubeconfig;
}
