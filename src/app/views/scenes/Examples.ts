import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { LinkStep } from '../../base/link/address.ts';
import type { Press, ExampleRun } from './ExampleRun.ts';

/** A cluster, and the steps that prepare it. */
export interface Setup {
  readonly scenario: string;
  readonly steps: readonly LinkStep[];
}

/** Runs that lead to a scene, for its embed and the gallery. An embed begins with the first. */
export interface Examples extends Setup {
  readonly variants: Readonly<Record<string, (trial: ExampleRun) => Promise<readonly Press[]>>>;
}

/** The default export of a scene's `examples.ts`. `named` lets the gallery try long names. */
export type ExamplesOf = (named: (name: string) => string) => Examples;

const FILES = import.meta.glob<ExamplesOf>('./*/examples.ts', { import: 'default' });

/** Loads the examples in a scene's folder. */
export async function loadExamples(
  scene: SceneName,
  named = (name: string) => name,
): Promise<Examples> {
  return (await FILES[`./${scene}/examples.ts`]!())(named);
}

/** Returns the steps that apply manifests, if there are any, and let the cluster settle. */
export function prepared(...manifests: readonly string[]): readonly LinkStep[] {
  if (manifests.length === 0) return [{ name: 'wait', value: '5s' }];
  return [
    { name: 'apply', value: manifests.join('---\n') },
    { name: 'wait', value: '40s' },
  ];
}
