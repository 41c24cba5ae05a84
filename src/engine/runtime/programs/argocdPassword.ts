import { base64Encode } from '../../go/base64.ts';
import { baseName } from '../../shell/paths.ts';
import { failure } from './common.ts';
import type { Command, Model } from './Program.ts';

/** Returns whether a command is the one of Argo CD's that is modelled. All others run as a stand-in. */
export function createsArgocdPassword({ argv: [program = '', ...args], by }: Command): boolean {
  return (
    by === 'main' &&
    [baseName(program), ...args].join(' ') === 'argocd admin redis-initial-password'
  );
}

/** Creates the Secret without which Argo CD's other Pods do not start, unless it exists. */
export const argocdPassword: Model = {
  start(_command, { podKey, spec }) {
    const path = `/api/v1/namespaces/${podKey.split('/')[0]}/secrets`;
    const auth = base64Encode(spec.podUid.replaceAll('-', '').slice(0, 16));
    return {
      server: { model: 'argocd-password', sockets: [] },
      apiRequest: {
        method: 'POST',
        path,
        body: { metadata: { name: 'argocd-redis' }, data: { auth } },
      },
    };
  },
  onApiResponse({ code, body, denied }) {
    if (code === 201 || code === 409)
      return { stdout: 'the Secret argocd-redis exists\n', exit: 0 };
    return failure((body as { readonly message?: string }).message ?? String(body), {
      is: 'apiRequestFailed',
      denied,
    });
  },
};
