import i18next from 'i18next';
import { type ComponentType, createElement } from 'react';
import { loadTexts } from '../../base/kit/loadTexts.ts';
import { EMBEDDED_SCENES } from '../../../protocol/sceneNames.ts';
import type { SceneFigureName } from '../../base/link/blockPanels.ts';
import { isEmbeddedScene } from '../../base/link/blockPanels.ts';
import type { Setup } from '../../views/scenes/Examples.ts';
import { loadExamples, prepared } from '../../views/scenes/Examples.ts';

/** Loads the cluster of a figure, and the steps that prepare it. */
export async function loadSetup(name: SceneFigureName): Promise<Setup> {
  return isEmbeddedScene(name)
    ? loadExamples(EMBEDDED_SCENES[name])
    : { scenario: 'default', steps: prepared() };
}

/** Loads the component of a figure. */
export async function loadFigure(embed: SceneFigureName): Promise<ComponentType> {
  if (!isEmbeddedScene(embed)) return (await import('./ElectionFigure.tsx')).ElectionFigure;
  const name = EMBEDDED_SCENES[embed];
  const [{ SceneFigure }, { variants }] = await Promise.all([
    import('./SceneFigure.tsx'),
    loadExamples(name),
    loadTexts(i18next.language, [name]),
  ]);
  return () => createElement(SceneFigure, { name, variants });
}
