import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LabPod } from '../StopLab.ts';

const SERVERS = join(process.cwd(), 'e2e/tools/record/programs/servers');
const SOURCES = ['server.js', 'package.json', 'app.py', 'server.go', 'Server.java'];

/** The first match of `SIGNAL COMMAND` selects an image with that program and that stop signal. */
const IMAGES: readonly (readonly [RegExp, string])[] = [
  [/^SIGQUIT/, 'nginx:1.22'],
  [/nginx/, 'nginx:1.18'],
  [/^SIGWINCH/, 'httpd:2.4'],
  [/apache2/, 'registry.k8s.io/e2e-test-images/httpd:2.4.38-4'],
  [/python3/, 'python:3.11'],
  [/^\w+ goserver/, 'golang:1.26'],
  [/java/, 'eclipse-temurin:17'],
  [/redis/, 'redis:7.0'],
  [/busybox/i, 'node:20-alpine'],
];

/** Returns the container that runs a recorded command line with the recorder's own sources. */
export function podFor(recorded: string, signal: string): LabPod {
  const image = IMAGES.find(([pattern]) => pattern.test(`${signal} ${recorded}`))?.[1] ?? 'node:20';
  const line = recorded
    // The web servers have the configuration of their images.
    .replace(/nginx -e [^']*/, 'nginx -g "daemon off;"')
    .replace(/^apache2 .*/, 'httpd-foreground')
    .replace(' --script-shell $BUSYBOX_SH', '')
    .replace(/^goserver.*/, "sh -c 'go build -o /tmp/goserver server.go && exec /tmp/$&'")
    // Below a shell, any server that drains will do. This one needs no build.
    .replace(/(?<!\/)goserver shutdown/, 'node server.js close')
    .replace(/^tini.*/, 'sh -c "apt-get install -y tini && exec $&"');
  const command = [...line.matchAll(/'([^']*)'|"([^"]*)"|\S+/g)].map((m) => m[1] ?? m[2] ?? m[0]);
  const files = SOURCES.map((name) => [name, readFileSync(join(SERVERS, name), 'utf8')] as const);
  return { image, command, files: Object.fromEntries(files) };
}
