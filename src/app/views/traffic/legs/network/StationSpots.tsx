import { Fragment, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { middleOf, rectAround } from '../../../../base/kit/geometry.ts';
import { Over, Spot } from '../../path/Over.tsx';
import { MenuSpot } from '../parts.tsx';
import { ReadoutCard } from './ReadoutCard.tsx';
import { readoutOf } from './readoutOf.ts';
import { stationKeys } from './stationKeys.ts';
import type { SpotsProps } from './NetworkPicture.tsx';

/** The least height of a control on a phone. */
const TARGET_HEIGHT = 44;

/** The buttons over the stations, in travel order. A readout follows its button. */
export function StationSpots(props: SpotsProps) {
  const { t } = useTranslation('legs');
  const { request, controls, crossing, layout, open, onOpen } = props;
  const opener = useRef<HTMLButtonElement>(null);
  const within = layout.size;
  const titleOf = (card: Rect): Rect => ({ ...card, y: card.y + 6, h: TARGET_HEIGHT });
  const close = (): void => {
    opener.current?.focus();
    onOpen('');
  };
  const spots = stationKeys(crossing).map((key, i) => {
    const { rect } = layout.places[i]!;
    const { kind } = crossing.stations[i]!;
    const readout = readoutOf(request, i);
    if (rect && controls?.openService && (kind === 'nat' || kind === 'proxy')) {
      const box = layout.isUpright ? rectAround(middleOf(rect), rect.w, TARGET_HEIGHT) : rect;
      const labels = { label: t(`mark.${kind}`), title: t('open.service') };
      return <Spot key={key} {...{ box, within }} {...labels} onClick={controls.openService} />;
    }
    if (!rect || !readout) return null;
    const label = `${readout.tool}: ${readout.host} ${readout.subject}`;
    const isOpen = i === open;
    return (
      <Fragment key={key}>
        <Spot
          ref={isOpen ? opener : null}
          box={rect}
          {...{ within, label }}
          aria-expanded={isOpen}
          onClick={() => onOpen(isOpen ? '' : key)}
        />
        {isOpen && (
          <Over box={layout.readout} within={within}>
            <ReadoutCard
              readout={readout}
              rect={layout.readout}
              tries={crossing.tries}
              onClose={close}
            />
          </Over>
        )}
      </Fragment>
    );
  });
  return (
    <>
      <MenuSpot {...props} id="client" box={titleOf(layout.client)} within={within} />
      {spots}
      <MenuSpot {...props} id="address" box={titleOf(layout.server)} within={within} />
    </>
  );
}
