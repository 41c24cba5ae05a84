import { type ComponentProps, createElement, useMemo } from 'react';
import { late } from '../../../base/kit/late.tsx';
import { figureOf, isExperimentFigure } from '../../../base/link/blockPanels.ts';
import { loadFigure } from '../../figures/loadFigure.ts';
import { Block } from './Block.tsx';

/** What `embed=` names: a small figure, or panels. */
export function BlockOrFigure(props: ComponentProps<typeof Block>) {
  const name = figureOf(props.embed);
  const figure = useMemo(() => {
    if (!name || isExperimentFigure(name)) return undefined;
    return createElement(late(() => loadFigure(name)));
  }, [name]);
  return figure ?? <Block {...props} />;
}
