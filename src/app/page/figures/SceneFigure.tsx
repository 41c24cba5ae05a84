import { ChevronLeft, ChevronRight, RotateCcw } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import { literals } from '../../../protocol/markup.ts';
import type { SceneName } from '../../../protocol/sceneNames.ts';
import { Segmented } from '../../base/kit/choices.tsx';
import { Button } from '../../base/kit/Button.tsx';
import type { Examples } from '../../views/scenes/Examples.ts';
import { ExampleRun } from '../../views/scenes/ExampleRun.ts';
import { Figure } from './Figure.tsx';
import { rewind, useTrials } from './useTrials.ts';

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** A scene that the reader walks through with Next. Each variant is run on the engine when it is chosen. */
export function SceneFigure({
  name,
  variants,
}: { readonly name: SceneName } & Pick<Examples, 'variants'>) {
  const { t } = useTranslation('figures');
  const [chosen, choose] = useState(Object.keys(variants)[0]!);
  const [place, setPlace] = useState({ variant: chosen, n: 0 });
  const { result, error } = useTrials(chosen, async (variant) => {
    await rewind();
    return { variant, presses: await variants[variant]!(new ExampleRun(name)) };
  });
  const presses = result?.presses ?? [];
  const n = place.variant === result?.variant ? place.n : 0;
  const go = (to: number): void =>
    result &&
    setPlace({ variant: result.variant, n: Math.max(0, Math.min(to, presses.length - 1)) });
  const onKeyDown = ({ key }: KeyboardEvent): void => void (STEPS[key] && go(n + STEPS[key]));
  const isLast = n === presses.length - 1;
  const control = (
    <Segmented
      label={t('variants')}
      values={Object.keys(variants)}
      value={chosen}
      textOf={(variant) => t(computedKey(`${name}:embed.${variant}`))}
      onChoose={choose}
    />
  );
  const steps = (
    <fieldset className="figure-control figure-steps flex-row" disabled={!result}>
      <Button
        icon={ChevronLeft}
        label={t('back')}
        data-id="figure/back"
        aria-disabled={n === 0}
        onClick={() => go(n - 1)}
        onKeyDown={onKeyDown}
      />
      <span data-id="figure/place">{result && `${n + 1}/${presses.length}`}</span>
      <Button data-id="figure/next" onClick={() => go(isLast ? 0 : n + 1)} onKeyDown={onKeyDown}>
        {t(isLast ? 'again' : 'next')}
        {isLast ? <RotateCcw size={14} aria-hidden /> : <ChevronRight size={16} aria-hidden />}
      </Button>
    </fieldset>
  );
  const press = presses[n];
  const beat = press?.scene.beats[press.beat];
  const caption = beat && t(beat.caption, literals(beat.params));

  return (
    <Figure
      name={`scene-${name}`}
      label={t(computedKey(`${name}:embed.label`))}
      {...{ caption, error, control, steps, press }}
    />
  );
}
