import { describe, expect, it } from 'vitest';
import { findImage, REPOSITORIES } from './catalogue.ts';
import { imageId, imageNameError } from './imageName.ts';
import { hasCredentialsFor, lookUpImage, pullError } from './registry.ts';

const NAMES = {
  known: `nginx docker.io/nginx index.docker.io/library/nginx:1.14.2 nginx:1.27-alpine nginx:1.7.9
    nginx:stable-alpine3.20 redis:7 ubuntu:20.04 debian:buster-slim wordpress:6.2.1-apache bash:5
    k8s.gcr.io/pause:3.1 gcr.io/google_samples/gb-frontend:v4 tomcat:9.0.102-jdk17 mysql:5.7
    busybox:1.28.4 busybox:1.29.3 mysql:5.5.62 mysql:5.6.51
    public.ecr.aws/docker/library/busybox:1.28 mongo grafana/grafana nginx@sha256:${'ab'.repeat(32)}`,
  standIn: 'myapp web:1 acme/shop:2.3 ghcr.io/acme/api:sha-1f3 localhost:5000/app redhat/ubi7 go',
  slip: 'ngnix nignx:1.27 nginxx busybx redis123 grafana/grafna registry.k8s.io/puase postgress',
  noTag: `acme/shop:404
    nginx:1.161 nginx:9.99 nginx:1.91 nginx:v1 nginx:lastest nginx:1.27-alpne nginx:1.27.99
    busybox:2 nginx:no-such mysql:6 centos gcr.io/google-samples/kubernetes-bootcamp:v10`,
  private: 'registry.example.com/app:1 acme.azurecr.io/web 10.0.0.9:5000/nginx jane/app-private',
  missing: 'nonexistent-image acme/does-not-exist:1',
};

describe('[KU42] the registries', () => {
  it.each(Object.entries(NAMES))('classify names as %s', (kind, names) => {
    expect(names.split(/\s+/).filter((name) => lookUpImage(name).kind !== kind)).toEqual([]);
  });

  it('have at least 300 repositories with well-formed facts', () => {
    expect(REPOSITORIES.length).toBeGreaterThanOrEqual(300);
    for (const name of REPOSITORIES) {
      const { base, sizeBytes, tags, sockets, user } = findImage(name);
      const ports = typeof sockets === 'object' ? sockets.map((s) => s.port) : [];
      const numbers = [sizeBytes, tags.length, user?.uid ?? 1, ...ports];
      expect(imageNameError(name), name).toBeUndefined();
      expect(base, name).not.toBe('unknown');
      expect(Math.min(...numbers), name).toBeGreaterThan(0);
    }
  });

  it('derive base and command from the tag', () => {
    expect(findImage('nginx:alpine')).toMatchObject({ base: 'alpine', main: 'nginx' });
    expect(findImage('python:3.12-slim').tools).not.toContain('curl');
    expect(findImage('php:8.3-apache').cmd).toEqual(['apache2-foreground']);
  });

  it("refuse in containerd's words", () => {
    const full = 'docker.io/library/ngnix:latest';
    expect(pullError('ngnix', false)).toEqual({
      code: 'Unknown',
      text: `failed to pull and unpack image "${full}": failed to resolve reference "${full}": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed`,
    });
    expect(pullError('nginx:1.161', false)?.code).toBe('NotFound');
    expect(pullError('hub.corp.io/a', false)?.text).toMatch(/no basic auth credentials$/);
    expect(pullError('hub.corp.io/a', true)).toBeUndefined();
  });

  it('accept credentials only for their own host', () => {
    const has = (image: string, host: string): boolean =>
      hasCredentialsFor(image, JSON.stringify({ auths: { [host]: {} } }));
    expect(has('jane/app-private', 'https://index.docker.io/v1/')).toBe(true);
    expect(has('hub.corp.io/a', '*.corp.io')).toBe(true);
    expect(has('hub.corp.io:5000/a', 'hub.corp.io')).toBe(false);
    expect(hasCredentialsFor('hub.corp.io/a', 'null')).toBe(false);
  });

  it('give an image the ID that the recordings have', () => {
    expect(imageId('busybox:1.36')).toBe(
      'docker.io/library/busybox@sha256:d55432289a2f69dad7e00346d00e8d4df4d0053a44dffb3f8cf463f6e3fb4b04',
    );
  });
});
