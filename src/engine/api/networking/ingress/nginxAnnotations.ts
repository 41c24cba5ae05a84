import { memoize } from '../../../sim/memoize.ts';
import type { Ingress } from './fields.ts';

/** `controller` of the classes that ingress-nginx serves. */
export const NGINX_CONTROLLER = 'k8s.io/ingress-nginx';

/** The name of its validating webhook. */
export const NGINX_WEBHOOK = 'validate.nginx.ingress.kubernetes.io';

const PREFIX = 'nginx.ingress.kubernetes.io/';

/** Annotations that are obeyed, or that request what happens anyway. */
const MODELLED =
  /^(rewrite-target=|use-regex=|proxy-body-size=\d+[kmgKMG]?$|(force-)?ssl-redirect=|preserve-trailing-slash=|backend-protocol=HTTP$)/;

/** Returns an annotation of ingress-nginx by its short name. */
export function annotationOf({ metadata }: Ingress, name: string): string | undefined {
  return metadata?.annotations?.[fullKey(name)];
}

const fullKey = memoize((name) => PREFIX + name);

/** Returns the field of that annotation. */
export function annotationField(name: string): readonly string[] {
  return ['metadata', 'annotations', PREFIX + name];
}

/** The annotation, and the key in the controller's ConfigMap, that limit the size of a request. */
export const BODY_SIZE = 'proxy-body-size';

/** Returns the settings of an Ingress that have no effect here. */
export function ignoredSettings({ metadata }: Ingress): readonly string[] {
  return Object.entries(metadata?.annotations ?? {})
    .filter(([k, v]) => k.startsWith(PREFIX) && !MODELLED.test(`${k.slice(PREFIX.length)}=${v}`))
    .map(([key]) => key);
}

/** Returns the class that an Ingress names, in its spec or by the older annotation. */
export function classNameOf({ metadata, spec }: Ingress): string | undefined {
  return spec?.ingressClassName ?? metadata?.annotations?.['kubernetes.io/ingress.class'];
}
