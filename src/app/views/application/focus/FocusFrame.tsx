import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { useView, select } from '../../../base/stores/viewStore.ts';
import { nameInKey, namespaceInKey } from '../diagram/layout/keys.ts';
import type { Panel } from '../diagram/states.ts';
import type { Shown } from '../diagram/useShown.ts';
import { affectedBy } from '../problems/affectedBy.ts';
import type { Focus } from './Focus.ts';
import { cardsAround, type Neighbors } from './neighborsOf.ts';
import { NotShown } from './NotShown.tsx';
import { leaveFocus } from './openFocus.ts';
import './focus.css';

/** The height of the row with the way back, and that of the line about the rest if the way back is elsewhere, px. */
const ROW_H = { back: 36, rest: 22 };
/** The font size of that line, as in `focus.css`. */
const REST_PX = { page: 13, alone: 15 };

/** What two lines beside the way back hold. A longer name is left to its card, px. */
const PATH_W = 190;

/** Returns what a focus leaves of its panel for the drawing. */
export function withoutRow(panel: Panel): Panel {
  const taken = ROW_H[panel.hasBar ? 'rest' : 'back'] * panel.scales.usual;
  return {
    ...panel,
    height: panel.height - taken,
    box: { ...panel.box, height: panel.box.height - taken },
  };
}

interface Props extends Pick<Panel, 'alone'> {
  readonly shown: Shown;
  readonly focus: Focus;
  readonly neighbors: Neighbors;
  /** The place beside the address bar for the way back. */
  readonly slot: HTMLElement | null;
  readonly children: ReactNode;
}

function Rest({ shown, focus, neighbors, alone }: Omit<Props, 'slot' | 'children'>) {
  const { t } = useTranslation('diagram');
  const { graph, state } = shown;
  const around = cardsAround(neighbors).map(({ key }) => key);
  const isDrawn = (key = ''): boolean => focus.kept.has(key) || around.includes(key);
  const rest = graph.cards.filter(
    ({ key, form }) => (form === 'workload' || form === 'namespace') && !isDrawn(key),
  );
  const count = state.findings.filter(
    (problem) =>
      !problem.component &&
      !affectedBy(problem).some((key) => isDrawn(key) || isDrawn(graph.homeOf(key)?.card.key)),
  ).length;
  return (
    <p className="focus-rest" data-id="focus/rest">
      <NotShown
        names={rest.map((card) => graph.nameOf(card))}
        size={REST_PX[alone ? 'alone' : 'page']}
      />
      {count > 0 && <b>{t('otherProblems', { count })}</b>}
    </p>
  );
}

/** Surrounds a focus with the way back, and with a line about what it leaves out. */
export function FocusFrame({ slot, children, ...props }: Props) {
  const { shown, focus } = props;
  const { t } = useTranslation('diagram');
  const presenting = useView((s) => s.presenting);
  const isInspected = useView((s) => s.selected !== '') && !presenting;
  useEscape(isInspected ? () => select('') : leaveFocus, presenting ? 'presentation' : 'view');
  const count = sumOf(
    shown.all.namespaces.map((ns) =>
      !ns.system || shown.open.has(ns.name) ? ns.totals.workloads : 0,
    ),
  );
  const [namespace, name] = [namespaceInKey(focus.key), nameInKey(focus.key)];
  const fits = (path: string): boolean =>
    textWidth(path, REST_PX[props.alone ? 'alone' : 'page']) <= PATH_W;
  const back = (
    <div className="focus-back">
      <Button icon={ArrowLeft} data-id="focus/back" onClick={leaveFocus}>
        {t('all', { count })}
        <kbd aria-hidden>Esc</kbd>
      </Button>
      {fits(name) && (
        <span translate="no">
          {fits(`${namespace} / ${name}`) && `${namespace} / `}
          <b>{name}</b>
        </span>
      )}
    </div>
  );
  return (
    <div
      className="focus"
      style={pxProperties({ row: ROW_H[slot ? 'rest' : 'back'] })}
      data-has-slot={slot ? '' : undefined}
    >
      <div className="focus-row">
        {slot ? createPortal(back, slot) : back}
        <Rest {...props} />
      </div>
      <div className="focus-drawing">{children}</div>
    </div>
  );
}
