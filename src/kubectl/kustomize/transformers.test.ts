import { describe, expect, it } from 'vitest';
import { transform } from './transformers.ts';

function podWith(image: string) {
  const spec = { initContainers: [{ image }], containers: [{ image }] };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec };
}

describe('`images` of a kustomization', () => {
  it.each([
    ['nginx', { name: 'nginx', newTag: '2' }, 'nginx:2'],
    ['nginx:1@sha256:aa', { name: 'nginx', newTag: '2' }, 'nginx:2'],
    ['nginx:1', { name: 'nginx', newName: 'httpd' }, 'httpd:1'],
    ['nginx:1', { name: 'nginx', digest: 'sha256:bb' }, 'nginx@sha256:bb'],
    ['registry:5000/web:1', { name: 'registry:5000/web', newTag: '2' }, 'registry:5000/web:2'],
  ])('[KC21] changes %s by %j', (image, entry, changed) => {
    const pod = { object: podWith(image), names: ['web'] };
    transform([pod], { images: [entry] });
    expect(pod.object.spec).toEqual(podWith(changed).spec);
  });

  it.each(['nginx-exporter:1', 'nginx/agent', 'bitnami/nginx:1', 'nginx:5000/web', 'ngin'])(
    '[KC21] compares the whole name: nginx is not %s',
    (image) => {
      const pod = { object: podWith(image), names: ['web'] };
      transform([pod], { images: [{ name: 'nginx', newTag: '2' }] });
      expect(pod.object.spec).toEqual(podWith(image).spec);
    },
  );
});
