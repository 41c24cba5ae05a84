import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesBelow } from '../../build/filesBelow.ts';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { applicationAnswer } from '../../../worker/answers/application/applicationAnswer.ts';
import { sourceOf } from '../../../worker/simulated/sourceOf.ts';
import { diagramFaults, drawAll, ROOMS } from '../diagramFaults.ts';
import { FOLDER, IS_CHOSEN, NEEDS_MANIFESTS, OUTCOMES } from './folder.ts';

const TEMPLATES = join(import.meta.dirname, '../../../course/scenarios/templates');

function filesIn(folder: string): string[] {
  return filesBelow(folder).filter((file) => /\.ya?ml$/.test(file));
}

/** A sample, or all files when KUBARIUM_MANIFESTS names their folder. */
const PUBLISHED = IS_CHOSEN
  ? filesIn(FOLDER)
  : OUTCOMES.map(([file]) => file).filter((_, i) => i % 5 === 0);

async function faultsOf(path: string): Promise<string[]> {
  const text = readFileSync(path, 'utf8');
  const driver = bootDriver({ nodes: 2, controlPlanes: 1 });
  await applyText(text, driver, { namespace: 'default' });
  if (text.includes('containers')) await driver.sleep(15e6);
  const facts = applicationAnswer(sourceOf(driver.run.cluster), { open: [] }).facts!;
  return Object.values(ROOMS).flatMap((room) =>
    (['en', 'ko'] as const).flatMap((language) =>
      drawAll(facts, { ...room, language }).flatMap(diagramFaults),
    ),
  );
}

describe('the diagram has no overlap, cut name or wire through a card', () => {
  it.each(filesIn(TEMPLATES))('template %s', async (file) => {
    expect(await faultsOf(join(TEMPLATES, file))).toEqual([]);
  });

  it.each(PUBLISHED)('%s', NEEDS_MANIFESTS, async (file) => {
    expect(await faultsOf(join(FOLDER, file))).toEqual([]);
  });
});
