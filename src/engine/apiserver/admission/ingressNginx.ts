import { ignoredSettings } from '../../api/networking/ingress/nginxAnnotations.ts';
import type { AdmissionPlugin } from './Admission.ts';

/** Warns of ingress-nginx's annotations that have no effect here. */
export const ingressNginx: AdmissionPlugin = {
  name: 'IngressNginx',
  kinds: ['Ingress'],
  warnings({ object, old, subresource }) {
    if (!object || subresource) return [];
    const known = ignoredSettings(old ?? {});
    return ignoredSettings(object)
      .filter((key) => !known.includes(key))
      .map((key) => `not modelled: the annotation ${key}; it has no effect`);
  },
};
