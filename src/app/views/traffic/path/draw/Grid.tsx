import { useTranslation } from 'react-i18next';
import { boxAround, CELL, cellBox, DICE, MIDDLE } from '../geometry.ts';
import { numberOf } from '../layout.ts';
import type { Drawn } from './marks.tsx';
import { At, Chip, Die, Label } from './marks.tsx';
import { ExitLabel, Titles } from './Titles.tsx';

const OTHER_CELLS = [...Array(24).keys()];

/** The cells of the map, which lie below the packet's trail. Each element marks one. */
export function GridCells({ d }: Drawn) {
  const others = d.setting.entries.filter((e) => e.index !== d.setting.own).length;
  return OTHER_CELLS.map((nth) => (
    <rect key={nth} className={nth < others ? 'cell full' : 'cell'} {...cellBox(nth)} rx={5} />
  ));
}

/** The die. While it picks, it is drawn above the packet, which would hide its result. */
export function GridDie({ d }: Drawn) {
  const isRolled = d.request !== undefined && !d.request.sticky;
  const face = (d.request?.first.backend ?? -1) + 1;
  return (
    <g className={d.request?.sticky ? 'unused' : undefined}>
      <At when={isRolled && d.moment('pick', 0.4)}>
        {(rolled) => (
          <Die
            at={[DICE - 8, MIDDLE]}
            size={60}
            face={rolled ? face : 0}
            rolls={isRolled && !rolled ? d.timing('pick', 0, 0.4) : undefined}
          />
        )}
      </At>
    </g>
  );
}

/** nftables: the Service's cell in the map, and one die for all endpoints. */
export function Grid({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { service, own } = d.setting;
  return (
    <>
      <Titles d={d} x={295} find="map" pick="random" />
      <Label at={[278, 400]} look="end heavy hue" size={20}>
        {t('lookup')}
      </Label>
      {own < 0 ? (
        <rect className="cell" {...boxAround(CELL, 36)} rx={5} />
      ) : (
        <At when={d.moment('find')}>
          {(found) => (
            <>
              <rect
                className={`cell ${found ? 'found' : 'full'}`}
                {...boxAround(CELL, 40)}
                rx={6}
              />
              <Chip at={CELL} namespace={service.namespace} name={service.name} />
            </>
          )}
        </At>
      )}
      {d.exits.length > 0 && !d.isAt('pick') && <GridDie d={d} />}
      {d.exits.map((card) => (
        <ExitLabel key={card.y} d={d} card={card}>
          {numberOf(card)}
        </ExitLabel>
      ))}
    </>
  );
}
