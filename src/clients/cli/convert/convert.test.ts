import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { NEEDS_SYMBOLIC_LINKS } from '../../../tooling/testing/needsSymbolicLinks.ts';
import { main as run } from '../run/run.ts';
import { main as convert } from './convert.ts';

const root = mkdtempSync(join(tmpdir(), 'kubarium-convert-'));
mkdirSync(join(root, 'app'));
afterAll(() => rmSync(root, { recursive: true }));

function file(name: string, text: string | Buffer): string {
  writeFileSync(join(root, name), text);
  return join(root, name);
}

async function printed(main: typeof convert, ...args: string[]) {
  const spies = [process.stdout, process.stderr].map((s) =>
    vi.spyOn(s, 'write').mockReturnValue(true),
  );
  try {
    const code = await main(args);
    const [out = '', err = ''] = spies.map((spy) =>
      spy.mock.calls.map(([text]) => String(text)).join(''),
    );
    return { code, out, err };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

const COMPOSE = `services:
  web:
    build: .
    ports: ["8080:80"]
    environment: {DATABASE_URL: "postgres://my_db/shop"}
  my_db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD: "\${SHOP_PASSWORD}"}
    healthcheck: {test: pg_isready, interval: 2s}
    volumes: [data:/var/lib/postgresql/data]
volumes: {data: }
`;

it('prints manifests that run, and its notes on standard error', async () => {
  file('app/.env', Buffer.from('\uFEFFSHOP_PASSWORD=from-file\r\n', 'utf16le'));
  const compose = file('app/compose.yaml', COMPOSE);
  const { code, out, err } = await printed(convert, compose);
  expect([code, out.includes('from-file')]).toEqual([0, true]);
  expect(err).toContain(`${compose}:3: build is left out: Kubernetes does not build images.`);
  expect(await printed(run, file('manifests.yaml', out), '--strict', '--for', '40s')).toMatchObject(
    { code: 0 },
  );
  const direct = await printed(run, compose, '--for', '1s');
  expect([direct.code, direct.out]).toEqual([
    1,
    expect.stringContaining(`Run: kubarium convert ${compose} |`),
  ]);
}, 30_000);

it('does not follow a link out of the folder', NEEDS_SYMBOLIC_LINKS, async () => {
  symlinkSync(file('outside.env', 'OUTSIDE=1'), join(root, 'app/linked.env'));
  const compose = file('app/linked.yaml', 'services: {web: {image: nginx, env_file: linked.env}}');
  const { code, out, err } = await printed(convert, compose);
  expect([code, out.includes('OUTSIDE'), err.includes('linked.env')]).toEqual([0, false, true]);
});

it('prints a mistake with its line, and no manifests', async () => {
  const path = file('bad.yaml', 'services:\n  web:\n    image: NGINX\n');
  const err = `${path}:3: image must be a valid image name, not NGINX.\n`;
  expect(await printed(convert, path)).toEqual({ code: 1, out: '', err });
});

it('reads a binary secret by its absolute path', async () => {
  const path = file('keystore', Buffer.from([0xfe, 0xed, 0]));
  const text = `services: {a: {image: a, secrets: [ks]}}\nsecrets: {ks: {file: ${JSON.stringify(path)}}}`;
  const { code, out, err } = await printed(convert, file('secret.yaml', text));
  expect([code, out, err]).toEqual([0, expect.stringContaining('ks: /u0A'), '']);
});

it('chooses the files that Compose would', async () => {
  for (const ending of ['yml', 'yaml'])
    file(`docker-compose.${ending}`, `services: {a: {image: ${ending}}}`);
  mkdirSync(join(root, 'sub'));
  file('sub/one.yaml', 'services: {a: {image: one}}');
  file('sub/two.yaml', 'services: {b: {image: two}}');
  const images = async () => (await printed(convert)).out.match(/(?<=image: ).*/g);
  const before = process.cwd();
  process.chdir(root);
  try {
    expect(await images()).toEqual(['yml']);
    file('.env', 'COMPOSE_FILE=sub/one.yaml:sub/two.yaml');
    expect(await images()).toEqual(['one', 'two']);
  } finally {
    process.chdir(before);
  }
});
