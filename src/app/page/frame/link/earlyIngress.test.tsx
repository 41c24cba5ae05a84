import { expect, it } from 'vitest';
import { builtInManifest } from '../../../../clients/kubectl/resources/builtInManifest.ts';
import {
  createIngress,
  INGRESS_DOCUMENT,
  NGINX_URL,
} from '../../../../tooling/testing/ingressAtOnce.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';

const MANIFEST = builtInManifest(NGINX_URL) + INGRESS_DOCUMENT;
const COMMANDS = [`kubectl apply -f ${NGINX_URL}`, createIngress()]
  .map((line) => `do=${encodeURIComponent(line)}`)
  .join('&');

it.each([
  ["a link's commands", `#${COMMANDS}`, undefined],
  ["an embed's manifest", `&embed=application#apply=${encodeURIComponent(MANIFEST)}`, undefined],
  ["the page's apply", '', MANIFEST],
])('creates an Ingress right after ingress-nginx with %s', async (_, link, manifest) => {
  const { kubarium } = await openPage(`/?lang=en&scenario=small&paused=1${link}`);
  if (manifest) await kubarium.apply(manifest);
  const { stdout } = await kubarium.kubectl('kubectl get ingress -o name');
  expect(stdout).toBe('ingress.networking.k8s.io/web\n');
});
