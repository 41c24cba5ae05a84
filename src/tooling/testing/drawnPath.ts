import i18next from 'i18next';
import { expect } from 'vitest';
import type { PathSize } from '../../app/views/traffic/path/plans.ts';
import type { StepKind } from '../../app/views/traffic/path/steps.ts';
import { stepsOf } from '../../app/views/traffic/path/steps.ts';
import type { RequestPath } from '../../protocol/requestPath.ts';
import type { Shape } from './pathMarkup.ts';
import { drawPath, labelFaults } from './pathMarkup.ts';
import { sweep } from './sweep.ts';

export const SIZES = ['large', 'slide', 'wide', 'upright', 'low'] as const;
const SAMPLED_SIZE = { ko: 'upright', en: 'wide' } as const;

export function captionsOf(request: RequestPath, later = false): readonly string[] {
  return stepsOf(request, later).map((s) => s.caption);
}

/** Draws a request at the last step of a kind, after checking the labels of all its beats and sizes. */
export function drawn(request: RequestPath, kind?: StepKind, later = false): Shape {
  const steps = stepsOf(request, later);
  const at = (beat: number, size?: PathSize): Shape =>
    drawPath({ setting: request.setting, request, beat, later, size });
  const faultsOf = (size: PathSize) =>
    steps.flatMap((_, beat) => labelFaults(at(beat, size))).map((fault) => `${size}: ${fault}`);
  for (const language of ['ko', 'en'] as const) {
    const sizes = sweep<readonly PathSize[]>(SIZES, [SAMPLED_SIZE[language]]);
    void i18next.changeLanguage(language);
    expect([...new Set(sizes.flatMap(faultsOf))]).toEqual([]);
  }
  const beat = steps.findLastIndex((s) => s.kind === (kind ?? s.kind));
  expect(beat).toBeGreaterThanOrEqual(0);
  return at(beat);
}
