import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import { crdsOf } from './chart/Chart.ts';
import {
  checkArguments,
  checkReleaseName,
  dryRunOf,
  INSTALL_FLAGS,
  nameAndChart,
  switches,
} from './flags.ts';
import { pathMatcher } from './globs.ts';
import { joinManifests, splitManifests } from './render/manifests.ts';
import type { Rendered } from './render/renderRelease.ts';
import { installableChart, RenderError, renderRelease } from './render/renderRelease.ts';
import { givenValues } from './values.ts';

type Documents = Parameters<typeof joinManifests>[0];

async function rendered(c: Invocation): Promise<Rendered> {
  const [name, path] = nameAndChart(c, 'release-name');
  const config = givenValues(c);
  const chart = installableChart(c, path);
  checkReleaseName(name);
  const action = c.flags.bool('is-upgrade') ? 'upgrade' : 'install';
  try {
    return await renderRelease(c, chart, {
      name,
      version: 1,
      action,
      config,
      seesCluster: dryRunOf(c) === 'server',
    });
  } catch (error) {
    if (!(error instanceof RenderError) || error.message.startsWith('not modelled')) throw error;
    if (!c.flags.bool('debug'))
      throw new Error(`${error.message}\n\nUse --debug flag to render out invalid YAML`, {
        cause: error,
      });
    const all = [...error.outputs].map(([file, manifest]) => ({ path: file, manifest }));
    c.env.out(
      `${joinManifests(all.filter((m) => m.manifest.trim() && !m.path.endsWith('NOTES.txt'))).trim()}\n`,
    );
    throw error;
  }
}

function selected(text: string, patterns: readonly string[]): string {
  const documents = splitManifests(text);
  const found = patterns.flatMap((pattern) => {
    const matches = pathMatcher(pattern);
    const own = documents.filter((d) => matches?.(/# Source: [^/]+\/(.+)/.exec(d)?.[1] ?? '\0/'));
    if (own.length === 0) throw new Error(`could not find template ${pattern} in chart`);
    return own;
  });
  return found.map((document) => `---\n${document}\n`).join('');
}

function writeFiles({ env, flags }: Invocation, documents: Documents): void {
  const texts = new Map<string, string>();
  for (const document of documents) {
    const path = `${flags.text('output-dir')}/${document.path}`;
    texts.set(path, (texts.get(path) ?? '') + joinManifests([document]));
    env.writeFile?.(path, texts.get(path)!);
    env.out(`wrote ${path}\n`);
  }
  env.out('\n');
}

async function template(c: Invocation): Promise<void> {
  const { flags, env } = c;
  checkArguments(c, 1, Infinity);
  const { chart, objects, hooks } = await rendered(c);
  const crds = (flags.bool('include-crds') ? crdsOf(chart) : []).map(([path, manifest]) => ({
    path,
    manifest,
  }));
  const shown = hooks.filter(
    ({ events }) =>
      !flags.bool('no-hooks') && !(flags.bool('skip-tests') && events.includes('test')),
  );
  if (flags.text('output-dir')) return writeFiles(c, [...crds, ...objects, ...shown]);
  const text = `${joinManifests([...crds, ...objects]).trim()}\n${joinManifests(shown)}`;
  env.out(flags.has('show-only') ? selected(text, flags.list('show-only')) : text);
}

/** `helm template`. */
export const TEMPLATE: Command = {
  flags: {
    ...INSTALL_FLAGS,
    ...switches('include-crds is-upgrade skip-tests'),
    'api-versions': { type: 'list', short: 'a' },
    'generate-name': { type: 'bool', short: 'g' },
    'kube-version': { type: 'string' },
    'output-dir': { type: 'string' },
    'show-only': { type: 'array', short: 's' },
  },
  run: template,
};
