import { useAsked } from '../session/useAsked.ts';
import { useHindrances, useTargets } from './compare/parties.ts';

interface ServiceBody {
  readonly spec?: {
    readonly clusterIP?: string;
    readonly ports?: readonly { readonly port: number }[];
  };
}

/**
 * Returns a request to the first Service, preferring the user's own. It uses the name from a Pod,
 * and otherwise the address.
 */
export function useFirstRequest(sender: string): string {
  const [target = 'default/kubernetes'] = useTargets('', useHindrances());
  const { value } = useAsked({ ask: 'object', key: `Service/${target}` }, target);
  const { clusterIP = '', ports = [] } = (value?.object as ServiceBody | undefined)?.spec ?? {};
  const [namespace = '', name = ''] = target.split('/');
  const near = sender.startsWith(`${namespace}/`);
  const host = sender.includes('/') ? (near ? name : `${name}.${namespace}`) : clusterIP;
  const { port = 80 } = ports[0] ?? {};
  return `curl http://${host}${port === 80 ? '' : `:${port}`}/`;
}
