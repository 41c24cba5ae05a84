import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { ApiCase, CaseRequest } from '../../../../../src/tooling/testing/golden/apiCase.ts';
import { Dice } from '../../common/Dice.ts';
import type { KindTemplate, Templates } from './Session.ts';
import { Session } from './Session.ts';

const FILE = 'e2e/tools/record/api/random/templates.yaml';
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

function setupOf(dice: Dice, templates: Templates, kind: KindTemplate, name: string) {
  const namespace = `/api/v1/namespaces/${name}`;
  const post = (path: string, template: unknown, pause = 0) => {
    return { method: 'POST', path, body: dice.draw(template), ...(pause > 0 && { pause }) };
  };
  const isLimited = /^(pods|persistentvolumeclaims)$/.test(kind.resource) && dice.chance(1, 4);
  return [
    post('/api/v1/namespaces', { metadata: { name, $with: templates.namespace } }),
    post(`${namespace}/serviceaccounts`, { metadata: { name: 'default' } }),
    ...(isLimited ? [post(`${namespace}/limitranges`, templates.limits, 0.5)] : []),
    ...(kind.definition ? [post(DEFINITIONS, kind.definition, 2)] : []),
  ];
}

function cleanupOf({ resource, definition, manifest }: KindTemplate, path: string): CaseRequest[] {
  const headers = { 'Content-Type': 'application/merge-patch+json' };
  const group = manifest.apiVersion.split('/')[0];
  return [
    { method: 'PATCH', path, headers, body: { metadata: { finalizers: null } } },
    { method: 'DELETE', path },
    ...(definition ? [{ method: 'DELETE', path: `${DEFINITIONS}/${resource}.${group}` }] : []),
  ];
}

/** Returns the input of a case: a user's work on one object, with changes and mistakes. */
export function randomCase(seed: number): ApiCase {
  const dice = new Dice(seed);
  const name = `random-${seed}`;
  const text = readFileSync(FILE, 'utf8').replaceAll('$CASE', name);
  const templates = parse(text, { maxAliasCount: -1 }) as Templates;
  const kind = dice.pick(
    templates.kinds.flatMap((k) => Array<KindTemplate>(k.weight ?? 1).fill(k)),
  );
  const session = new Session(dice, templates, kind, name);
  for (let n = dice.between(2, 4); n > 0; n--) session.createMistaken();
  session.create();
  for (let n = dice.between(4, 8); n > 0; n--) {
    session[dice.pick(['update', 'update', 'update', 'subresource', 'read'] as const)]();
  }
  session.delete();
  session[dice.pick(['update', 'read', 'create', 'delete'] as const)]();
  return {
    about: `Random requests for ${kind.resource}`,
    setup: kind.clusterScoped ? [] : setupOf(dice, templates, kind, name),
    steps: session.steps,
    cleanup: cleanupOf(kind, session.path),
  };
}
